/** Implements `Env` with real sockets, timers and files. Requires Node.js. */
export {
  startRealNode,
  type NodeFailure,
  type RealNode,
  type RealNodeOptions,
} from './start-node.ts';
export { readTrace, streamTrace } from './read-trace.ts';
export { readSharedClock } from './timers.ts';
export { TRACE_FILE } from './trace-writer.ts';
export type { Address, Addresses } from './tcp.ts';
