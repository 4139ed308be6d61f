/** Forwards calls to the primary, handles view changes, and switches between roles. */
import type { Millis, NodeId } from '#harness';
import type { Value } from '../../../../../labs/lab7-project/types.ts';
import { Backup } from './backup.ts';
import { Collector } from './collector.ts';
import { batch, type Entry, type Message, type Operation } from './messages.ts';
import { Primary } from './primary.ts';
import { Replica, type ReplicaEnv, type Role } from './replica.ts';

const HEARTBEAT: Millis = 100;

export class Server {
  private readonly replica: Replica;
  private readonly life: number;
  /**
   * The servers that have voted for a view change. It takes a majority, so a single server that
   * can't receive messages doesn't disrupt the others.
   */
  private readonly votes = new Set<NodeId>();
  private role: Role;
  private calls = 0;

  constructor(env: ReplicaEnv, servers: readonly NodeId[]) {
    this.life = (env.disk.load('life') ?? 0) + 1;
    env.disk.save({ life: this.life });
    this.replica = new Replica(env, servers);
    this.role = this.createRole();
    env.net.receive((message, from) => this.receive(message as Message, from));
    env.spawn('heartbeat', async () => {
      for (;;) {
        await env.sleep(HEARTBEAT);
        this.tick();
      }
    });
  }

  /** Resolves with the key's previous value. */
  call(operation: Operation): Promise<Value> {
    const entry = { id: `${this.replica.env.id}/${this.life}/${this.calls++}`, operation };
    const result = this.replica.machine.resultOf(entry);
    this.request([entry]);
    return result;
  }

  private request(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    const { env, primary } = this.replica;
    const request = { kind: 'Request', entries: batch(entries) } as const;
    if (primary === env.id) this.role.receive(request, env.id);
    else this.replica.send(primary, request);
  }

  private tick(): void {
    const { replica } = this;
    this.role.tick();
    this.request(replica.machine.unanswered());
    if (!replica.timedOut) return;
    replica.broadcast({ kind: 'StartViewChange' });
    this.countVote(replica.env.id);
  }

  private receive(message: Message, from: NodeId): void {
    if (message.view < this.replica.view) return;
    if (message.view > this.replica.view) this.enterView(message.view);
    if (message.kind === 'StartViewChange') this.countVote(from);
    else this.role.receive(message, from);
  }

  private countVote(voter: NodeId): void {
    this.votes.add(voter);
    if (this.votes.size >= this.replica.majority) this.enterView(this.replica.view + 1);
  }

  private enterView(view: number): void {
    this.replica.env.disk.save({ view });
    this.votes.clear();
    this.changeRole();
  }

  private changeRole(): void {
    this.replica.resetTimeout();
    this.role = this.createRole();
    this.role.tick();
  }

  private createRole(): Role {
    const { replica } = this;
    if (replica.primary !== replica.env.id) return new Backup(replica);
    return replica.normal ? new Primary(replica) : new Collector(replica, () => this.changeRole());
  }
}
