/**
 * A replica that passes on more than the reference does. Its `not-leader` names the leader, which
 * the clerk tries next (dissertation §6.2), and its machine receives each new leader's no-op.
 */
import type { Millis, NodeId, Plain } from '#harness';
import type { Index, Term } from '#lab3';
import { startWith } from '../../../../../labs/lab4-kv/node.ts';
import type * as Lab from '../../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../../solutions/lab4-kv/index.ts';
import { SessionClerk } from '../../../../../solutions/lab4-kv/reads.ts';
import { LogReplica, type TaggedCommand } from '../../../../../solutions/lab4-kv/replica.ts';
import { KvServer } from '../../../../../solutions/lab4-kv/server.ts';

type LeaderHint = { readonly leaderHint?: NodeId };

/** Learns who leads the current term from the tags of the entries that it applies. */
export class HintingReplica extends LogReplica {
  declare proposer: { readonly id: NodeId; readonly term: Term } | undefined;

  protected override createTag(): string {
    return `${this.raft.status().term} ${super.createTag()}`;
  }

  protected override apply(index: Index, tagged: TaggedCommand): void {
    const [term, id = ''] = tagged.tag.split(' ');
    this.proposer = { id, term: Number(term) };
    super.apply(index, tagged);
  }

  protected override async watchTerm(): Promise<void> {
    this.env.spawn('watch the term', () => super.watchTerm());
    for (let lastLedTerm = 0; ; await this.env.sleep(50)) {
      const { term, isLeader } = this.raft.status();
      if (!isLeader || term === lastLedTerm) continue;
      lastLedTerm = term;
      void this.submit(null);
    }
  }

  override async submit(command: Plain): Promise<Lab.Submitted & LeaderHint> {
    const submitted = await super.submit(command);
    const { proposer } = this;
    if (submitted.status !== 'not-leader' || !proposer) return submitted;
    const isCurrent = proposer.term === this.raft.status().term && proposer.id !== this.env.id;
    return isCurrent ? { ...submitted, leaderHint: proposer.id } : submitted;
  }
}

export const withNoOps = <T extends typeof KvServer>(Base: T): T =>
  class extends (Base as typeof KvServer) {
    override apply(index: Index, command: Plain): Plain {
      return command === null ? null : super.apply(index, command);
    }
  } as unknown as T;

const SkippingServer = withNoOps(KvServer);

export const withRedirects = (Base: typeof SessionClerk): typeof SessionClerk =>
  class extends Base {
    #leader = this.servers[0] as NodeId;
    #hint: NodeId | undefined;

    protected override get targetId(): NodeId {
      return this.#leader;
    }

    protected override advanceTarget(): void {
      const next = (this.servers.indexOf(this.#leader) + 1) % this.servers.length;
      this.#leader = this.#hint ?? (this.servers[next] as NodeId);
    }

    protected override retryUntil<Reply extends { status: string }>(
      deadline: Millis,
      ask: () => Promise<Reply | undefined>,
    ): Promise<Reply | undefined> {
      return super.retryUntil(deadline, async () => {
        const reply = await ask();
        this.#hint = (reply as LeaderHint | undefined)?.leaderHint;
        return reply;
      });
    }
  };

const RedirectedClerk = withRedirects(SessionClerk);

const createReplica: Lab.CreateReplica = (...args) => new HintingReplica(...args);
const halves = { createReplica, kv: parts.kv };

export const start = startWith({
  ...parts,
  createReplica,
  createServer: (...args) => new SkippingServer(...args, halves).start(),
  createClerk: (env, servers) => new RedirectedClerk(env, servers),
});
