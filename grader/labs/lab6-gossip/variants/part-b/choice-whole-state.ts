/** Sending the whole state is allowed in parts A to C. */
export { start } from '../part-a/choice-whole-state.ts';
