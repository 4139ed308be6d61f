/** The answer to the assignment's exercise, written for the solution's disk format. */
import { defineSuite } from '#kit/suite';

export default defineSuite({ lab: 'lab7', parts: { B: ['7b-two-calls', '7b-loss'] } });
