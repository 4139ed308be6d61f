/** A line of a worked answer that the README's sample report quotes. */
export const QUOTED_ANSWER = 'await env.sleep(bound / 2 + (bound / 2) * env.random());';
