import type { EventOf, NodeId, Plain } from '#harness';
import type { NodeView } from '../../../kit/cluster-lab.ts';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { isFromLeader, messageTerm } from './wire.ts';

/**
 * Derives the status of a server in a real cluster from its messages, disk and applied entries. It
 * never calls the program, so it works with any implementation, including those of later labs.
 */
export function createServerView(group: string, servers: readonly NodeId[]): NodeView {
  /** The last term in which the server sent an AppendEntries or InstallSnapshot request. */
  let ledTerm = 0;
  let applied = 0;
  const observeProbe = ({ name, data }: EventOf<'probe'>): void => {
    const { index, lastIncludedIndex } = data as { readonly [field: string]: Plain };
    if (name === 'apply') applied = Number(index);
    if (name === 'restore') applied = Number(lastIncludedIndex);
  };
  return {
    observe(event) {
      if (event.type === 'probe') observeProbe(event);
      if (event.type === 'send' && isFromLeader(event.message))
        ledTerm = messageTerm(event.message) ?? ledTerm;
    },
    describe(cells) {
      const { currentTerm = 0, log } = cells as Partial<RaftCells>;
      const { lastIncludedIndex = 0, entries = [] } = log ?? {};
      const leads = servers.length === 1 || (ledTerm > 0 && ledTerm === currentTerm);
      return {
        group,
        state: leads ? 'leader' : 'follower',
        facts: {
          term: String(currentTerm),
          'last index': String(lastIncludedIndex + entries.length),
          applied: String(applied),
          'log length': String(entries.length),
        },
      };
    },
  };
}
