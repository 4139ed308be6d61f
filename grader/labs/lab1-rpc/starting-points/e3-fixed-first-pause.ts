/**
 * Starting point for step E3: messages can't be forged, but the first retry delay ignores the
 * latency.
 */
export { start } from '../mutants/e7-fixed-first-pause.ts';
