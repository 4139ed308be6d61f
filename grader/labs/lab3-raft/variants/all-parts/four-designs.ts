import { startWithDesigns } from '../../mutants/shared/start-with-designs.ts';

/** Uses a no-op, leader stickiness, pre-vote and the paper's timeouts. See `FourDesignsServer`. */
export const start = startWithDesigns({});
