/** Implements `Env` with real sockets, timers and files. Requires Node.js. */
export {
  startRealNode,
  type NodeFailure,
  type RealNode,
  type RealNodeOptions,
} from './start-node.ts';
export { readTrace } from './read-trace.ts';
export type { Address, Addresses } from './tcp.ts';
