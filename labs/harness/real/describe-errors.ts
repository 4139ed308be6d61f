import type { NodeId } from '../env.ts';
import type { Address } from './tcp.ts';

const codeOf = (error: Error): string | undefined => (error as NodeJS.ErrnoException).code;

/** Formats an error message for a node that can't open its port. */
export function describeListenError(
  node: NodeId,
  address: Address | undefined,
  error: Error,
): string {
  const where = address ? `${address.host}:${address.port}` : 'its address';
  if (codeOf(error) === 'EADDRINUSE')
    return (
      `${node} cannot listen on ${where}: another program uses this port. ` +
      `End it, or choose another port.`
    );
  return `${node} cannot listen on ${where}: ${error.message}.`;
}

/** Formats an error message for a node whose disk failed. */
export function describeDiskError(node: NodeId, folder: string, error: Error): string {
  if (codeOf(error) === 'ENOSPC')
    return (
      `The disk is full: ${node} cannot write to ${folder}, and has ended. ` +
      `Make room, then start it again.`
    );
  return `${node} cannot use its disk, and has ended: ${error.message}.`;
}
