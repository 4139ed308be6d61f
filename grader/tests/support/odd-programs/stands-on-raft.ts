/** A lab that depends on Lab 3 and adds nothing to it. */
export { start } from '#lab3';
