/** A line of a worked answer that the sample report in note 00 quotes. */
export const QUOTED_ANSWER = 'await env.sleep(bound / 2 + (bound / 2) * env.random());';
