/** Environment variables that CI services set. */
export const CI_VARIABLES = ['CI', 'TF_BUILD', 'JENKINS_URL'];
