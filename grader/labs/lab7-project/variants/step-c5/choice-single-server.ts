/** A single server passes the step about partitions. */
export { start } from '../../mutants/shared/single-server.ts';
