/** A single server also passes the step about partitions. */
export { start } from '../step-c6/choice-single-server.ts';
