import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';

export const declaration = defineMutant({
  mistake: 'A server replies to a duplicate request before the save for the original has finished.',
  killers: ['3a-new-life', '3b-first-entries'],
  rule: 'term-durable',
});

/**
 * Batches simultaneous changes into one save. The bug is that only the first handler in a batch
 * waits for the save, so the others reply before their changes are durable.
 */
class Mutant extends RaftServer {
  saves = 0;
  batch: Promise<void> | undefined;

  protected override persist(...more: Parameters<RaftServer['persist']>): void {
    const { currentTerm, votedFor, log, saved } = this;
    const isNew =
      currentTerm !== saved.currentTerm || votedFor !== saved.votedFor || log !== saved.log;
    if (!isNew || this.batch) return;
    this.saves++;
    this.batch = this.#saveSoon(more);
  }

  async #saveSoon(more: Parameters<RaftServer['persist']>): Promise<void> {
    await this.env.sleep(0);
    this.batch = undefined;
    super.persist(...more);
  }
}

export const start = startWith({
  createRaft: (env, servers, machine) => {
    const handle: typeof env.rpc.handle = (method, handler) => {
      const answer = async (...asked: Parameters<typeof handler>) => {
        const before = raft.saves;
        const reply = handler(...asked);
        if (raft.saves > before) await raft.batch;
        return reply;
      };
      env.rpc.handle(method, answer as typeof handler);
    };
    const raft = new Mutant({ ...env, rpc: { ...env.rpc, handle } }, servers, machine);
    return raft.start();
  },
});
