import type { NodeId } from '#harness';
import { escapeControlChars } from '../util/escape-control-chars.ts';
import type { SourceLocation } from '../engine/parent/bundle/stack-mapper.ts';
import type { NodeExit } from './node-handle.ts';

/** Explains why a node exited unexpectedly, such as a disk error or an exception in its code. */
export function describeExit(
  node: NodeId,
  end: NodeExit,
  mapStack: (stack: string) => readonly SourceLocation[],
): string {
  if (end.type === 'killed') return `${node} was killed by another process (${end.signal}).`;
  if (end.type === 'failed') return escapeControlChars(end.text);
  const { where, error } = end;
  const [place] = mapStack(error.stack);
  const at = place ? `${place.file}:${place.line}` : where;
  if (error.step !== undefined)
    return `${node} reached step ${error.step}, which is not implemented yet (${at}).`;
  return escapeControlChars(`${node} threw ${error.name}: ${error.message} (${at})`);
}
