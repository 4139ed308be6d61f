/** Follows three Raft servers through their messages and disks, for Labs 3 and 4. */
import type { EventOf, NodeId, TraceEvent } from '#harness';
import type { Entry, LogCell } from '../../../../labs/lab3-raft/types.ts';
import { parseReply, parseRequest } from '../../../labs/lab3-raft/story/wire.ts';
import {
  describeServer,
  findLatestRole,
  findLatestTerm,
  followCluster,
  type Cluster,
} from '../../../labs/lab3-raft/view.ts';
import type { CardLine, StateCard } from '../../../viewer/lab-view.ts';

const EMPTY_LOG: LogCell = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [] };

export class RaftServers {
  cluster: Cluster = {};
  /** The last vote that each running server has sent or counted, whether or not it saved it. */
  readonly #votes = new Map<NodeId, { readonly term: number; readonly to: NodeId }>();

  /** The latest term that a server has saved or sent. */
  findTerm(node: NodeId): number {
    const server = this.cluster[node];
    return server ? findLatestTerm(server) : 0;
  }

  /** The role in which a server has acted in that term, if any. */
  findRole(node: NodeId): ReturnType<typeof findLatestRole> {
    const server = this.cluster[node];
    return server && findLatestRole(server);
  }

  /** Returns a sentence if a server has taken on a role, or a leader has left its term. */
  follow(event: TraceEvent): string[] {
    if (!('node' in event)) return [];
    const { node } = event;
    const before = { role: this.findRole(node), term: this.findTerm(node) };
    this.cluster = followCluster(this.cluster, event);
    if (event.type === 'crash') this.#votes.delete(node);
    if (event.type === 'send') this.#followSend(event);
    const role = this.findRole(node);
    const term = this.findTerm(node);
    if (event.type === 'crash' || (role === before.role && term === before.term)) return [];
    if (role === 'leader') return [`${node} leads term ${term}.`];
    if (role === 'candidate') return [`${node} starts an election in term ${term}.`];
    const hasMoved = before.role === 'leader' && term > before.term;
    return hasMoved ? [`${node}, which led term ${before.term}, adopts term ${term}.`] : [];
  }

  #followSend({ node, to, message }: EventOf<'send'>): void {
    const request = parseRequest(message);
    const reply = parseReply(message);
    if (request?.method === 'RequestVote')
      this.#votes.set(node, { term: request.args.term, to: node });
    if (reply?.method === 'RequestVote' && reply.reply.voteGranted)
      this.#votes.set(node, { term: reply.reply.term, to });
  }

  /** The log on a server's disk, and the index and term of its last entry. */
  readLog(node: NodeId): LogCell & { readonly lastIndex: number; readonly lastTerm: number } {
    const log = { ...EMPTY_LOG, ...(this.cluster[node]?.disk['log'] as LogCell | undefined) };
    const lastTerm = log.entries.at(-1)?.term ?? log.lastIncludedTerm;
    return { ...log, lastIndex: log.lastIncludedIndex + log.entries.length, lastTerm };
  }

  describeVote(node: NodeId): CardLine {
    const { disk = {} } = this.cluster[node] ?? {};
    const term = this.findTerm(node);
    const saved = disk['currentTerm'] === term ? disk['votedFor'] : undefined;
    const vote = this.#votes.get(node);
    const to = vote?.term === term ? vote.to : saved;
    const name = (to ?? null) === (disk['votedFor'] ?? null) ? 'vote on disk' : 'vote';
    if (typeof to !== 'string') return { name, chips: [] };
    const [text, stage] =
      to === saved ? [to, 'kept' as const] : [`${to}, not saved`, 'begun' as const];
    return {
      name: to === saved ? name : 'vote',
      chips: [{ text: `for ${text}`, color: term, stage }],
    };
  }

  /** Returns a card whose only line is the end of the log. */
  describe(node: NodeId, nameEntry: (entry: Entry) => string, maxEntries: number): StateCard {
    const server = this.cluster[node];
    if (!server) return { node, title: node, summary: '', lines: [] };
    const card = describeServer(node, server, (entry) => ({
      text: entry.command === null ? `no-op t${entry.term}` : nameEntry(entry),
      color: entry.term,
    }));
    const all = card.lines[0]?.chips ?? [];
    const chips = all.length > maxEntries ? [{ text: '…' }, ...all.slice(-maxEntries)] : all;
    const term = this.findTerm(node);
    const badge = { text: `term ${term}`, color: term };
    return { ...card, badge, lines: [{ name: 'log on disk', chips }] };
  }
}
