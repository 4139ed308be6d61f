/** The state shared by all roles: the view, the log, the disk and the timeout. */
import type { Env, Millis, NodeId } from '#harness';
import { Machine } from './machine.ts';
import type { Body, Entry } from './messages.ts';

const TIMEOUT: Millis = 500;

type Cells = { life: number; view: number; lastNormal: number; log: readonly Entry[] };
export type ReplicaEnv = Env<{}, Cells>;

/** A server's behavior within one view. It receives only messages from that view. */
export interface Role {
  tick(): void;
  receive(message: Body, from: NodeId): void;
}

export class Replica {
  readonly env: ReplicaEnv;
  readonly servers: readonly NodeId[];
  readonly others: readonly NodeId[];
  readonly majority: number;
  readonly machine = new Machine();
  /** How many entries have been executed. A restart begins again at 0. */
  commit = 0;
  private deadline: Millis;

  constructor(env: ReplicaEnv, servers: readonly NodeId[]) {
    this.env = env;
    this.servers = servers;
    this.others = servers.filter((server) => server !== env.id);
    this.majority = Math.floor(servers.length / 2) + 1;
    this.deadline = env.now() + TIMEOUT;
  }

  get view(): number {
    return this.env.disk.load('view') ?? 0;
  }

  /** The view whose primary the log comes from. */
  get lastNormal(): number {
    return this.env.disk.load('lastNormal') ?? 0;
  }

  get log(): readonly Entry[] {
    return this.env.disk.load('log') ?? [];
  }

  get normal(): boolean {
    return this.lastNormal === this.view;
  }

  get primary(): NodeId {
    const primary = this.servers[this.view % this.servers.length];
    if (primary === undefined) throw new Error('there are no servers');
    return primary;
  }

  get timedOut(): boolean {
    return this.env.now() >= this.deadline;
  }

  resetTimeout(): void {
    this.deadline = this.env.now() + TIMEOUT;
  }

  /** The log must hold at least all that the current view starts with. */
  saveLog(log: readonly Entry[]): void {
    this.env.disk.save({ log, lastNormal: this.view });
  }

  commitUpTo(commit: number): void {
    for (const entry of this.log.slice(this.commit, commit)) {
      this.machine.execute(entry);
      this.commit++;
    }
  }

  send(to: NodeId, body: Body): void {
    this.env.net.send(to, { ...body, view: this.view });
  }

  broadcast(body: Body): void {
    for (const server of this.others) this.send(server, body);
  }
}
