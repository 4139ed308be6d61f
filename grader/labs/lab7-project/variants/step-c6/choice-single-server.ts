/** A single server passes the step about restarts. */
export { start } from '../../mutants/shared/single-server.ts';
