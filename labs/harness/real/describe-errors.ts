import type { NodeId } from '../env.ts';
import type { Address } from './tcp.ts';

const codeOf = (error: Error): string | undefined => (error as NodeJS.ErrnoException).code;

export function describeListenError(
  node: NodeId,
  address: Address | undefined,
  error: Error,
): string {
  const where = address ? `${address.host}:${address.port}` : 'its address';
  if (codeOf(error) === 'EADDRINUSE')
    return (
      `${node} cannot listen on ${where}: the port is already in use. ` +
      `Stop the program that is using it, or choose a different port.`
    );
  return `${node} cannot listen on ${where}: ${error.message}.`;
}

export function describeDiskError(node: NodeId, folder: string, error: Error): string {
  if (codeOf(error) === 'ENOSPC')
    return (
      `The disk is full: ${node} stopped because it cannot write to ${folder}. ` +
      `Free some space, then restart it.`
    );
  return `${node} stopped because of a disk error: ${error.message}.`;
}
