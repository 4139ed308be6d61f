/**
 * Checks that a server answers a read only after confirming that no other leader was elected before
 * the read began (step E3).
 */
import type { EventOf, NodeId, TraceEvent } from '#harness';
import type { Monitor, MonitorFactory } from '../../../../kit/monitor.ts';
import { Rules } from '../../../../kit/rules.ts';
import { cite, joinNames } from '../../../../kit/values.ts';
import { parseReply, parseRequest } from '../../story/wire.ts';
import { findNewestServers } from '../facts/configurations.ts';
import type { RuleContext } from '../rule-texts.ts';
import { diskAfterSave, EMPTY_DISK, type ServerDisk } from '../facts/server-disk.ts';

const RULES = ['read-is-confirmed'] as const;
type Context = RuleContext<typeof RULES>;

type OpenRead = {
  readonly node: NodeId;
  readonly event: EventOf<'invoke'>;
  /** The term of each request that the server has sent since the read began, by call number. */
  readonly requests: Map<number, number>;
  /** The server itself, and the peers that have replied to one of `requests` with the same term. */
  readonly confirmers: Set<NodeId>;
  /** The server's configurations since the read began. Confirmation under any of them is enough. */
  readonly configurations: (readonly NodeId[])[];
};

/** Whether at least half of the servers have confirmed, leaving too few to elect a new leader. */
const isEnough = (confirmers: ReadonlySet<NodeId>, servers: readonly NodeId[]): boolean =>
  servers.filter((id) => confirmers.has(id)).length >= servers.length / 2;

class ReadConfirmationRule extends Rules<Context> implements Monitor {
  readonly #open = new Map<number, OpenRead>();
  readonly #disks = new Map<NodeId, ServerDisk>();
  #servers: readonly NodeId[] = [];
  #firstMembers: readonly NodeId[] | undefined;

  observe(event: TraceEvent): void {
    if (event.type === 'probe' && event.name === 'servers') this.#servers = event.data as NodeId[];
    if (event.type === 'probe' && event.name === 'members')
      this.#firstMembers = event.data as NodeId[];
    if (event.type === 'durable' || (event.type === 'torn' && event.kept)) this.#saved(event);
    if (event.type === 'invoke' && event.method === 'read') this.#onReadCall(event);
    if (this.#open.size === 0) return;
    if (event.type === 'send') this.#sent(event);
    if (event.type === 'deliver' && !event.late) this.#delivered(event);
    if (event.type === 'return' && event.method === 'read') this.#onReadReturn(event);
  }

  #configurationOf(node: NodeId): readonly NodeId[] {
    const first = this.#firstMembers;
    return first ? findNewestServers(this.#disks.get(node) ?? EMPTY_DISK, first) : this.#servers;
  }

  #saved({ node, cells }: EventOf<'durable'> | EventOf<'torn'>): void {
    if (!this.#firstMembers) return;
    this.#disks.set(node, diskAfterSave(this.#disks.get(node) ?? EMPTY_DISK, cells));
    for (const read of this.#open.values())
      if (read.node === node) read.configurations.push(this.#configurationOf(node));
  }

  #onReadCall(event: EventOf<'invoke'>): void {
    const { node, call } = event;
    const configurations = [this.#configurationOf(node)];
    const confirmers = new Set([node]);
    this.#open.set(call, { node, event, requests: new Map(), confirmers, configurations });
  }

  #sent({ node, message }: EventOf<'send'>): void {
    const request = parseRequest(message);
    for (const read of this.#open.values())
      if (request && read.node === node) read.requests.set(request.call, request.args.term);
  }

  #delivered({ from, message }: EventOf<'deliver'>): void {
    const answer = parseReply(message);
    for (const { requests, confirmers } of this.#open.values())
      if (answer && requests.get(answer.call) === answer.reply.term) confirmers.add(from);
  }

  #onReadReturn(event: EventOf<'return'>): void {
    const { call, value } = event;
    const read = this.#open.get(call);
    this.#open.delete(call);
    if (!read || value === null) return;
    const { node, confirmers, configurations } = read;
    if (configurations.some((servers) => isEnough(confirmers, servers))) return;
    const others = [...confirmers].filter((id) => id !== node);
    const servers = configurations.at(-1) ?? [];
    const text =
      `${node} answers a read, but ${others.length > 0 ? `only ${joinNames(others)}` : 'nobody'} ` +
      `confirmed ${node}'s term in a reply to a request sent after the read began. A majority ` +
      `of ${joinNames(servers)} could have elected a different leader before the read.`;
    this.report('read-is-confirmed', node, text, [
      cite(read.event, 'a read begins'),
      cite(event, 'answers the read'),
    ]);
  }
}

export const readConfirmationMonitor: MonitorFactory = {
  rules: RULES,
  create: (context) => new ReadConfirmationRule(context),
};
