/** The editor finds the commands in a report by their `npm run`, and turns them into buttons. */
export const PACKAGE_COMMAND: string | undefined = undefined;
