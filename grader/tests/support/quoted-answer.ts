/** A line of a worked answer that the sample report in note 00 quotes. */
export const QUOTED_ANSWER = 'const send = () => env.net.send(to, request);';
