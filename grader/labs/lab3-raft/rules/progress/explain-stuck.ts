/** Explains where an entry is stuck between being accepted by the leader and being applied. */
import type { NodeId } from '#harness';
import type { Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { formatMs, joinNames, proof } from '../../../../kit/values.ts';
import { citeRequest } from '../cite-events.ts';
import { describeLogEnd, describeReply } from '../texts/descriptions.ts';
import type { SentRequest } from '../facts/requests.ts';
import type { DeliveredReply } from '../facts/run-watcher.ts';
import type { ServerState } from '../facts/server-state.ts';

/** The server to blame, and why. The text begins with a space. */
export type Stuck = { readonly node: NodeId; readonly text: string; readonly event?: Evidence };

export type WaitingEntry = {
  readonly leader: ServerState;
  readonly term: Term;
  readonly index: Index;
  /** The servers that count toward a majority. */
  readonly voters: readonly NodeId[];
};

// Once an entry has been replicated, the rule's own question about nextIndex would mislead.
const COMMIT_QUESTION = ' When does your leader raise commitIndex, and what can prevent that?';
const LEADER_APPLY_QUESTION = ' When does your leader apply the entries that it has committed?';
const FOLLOWER_APPLY_QUESTION =
  ' When does your follower raise commitIndex, and when does it apply entries?';

/** The last messages between a leader and one follower, in one term. */
type Exchange = {
  readonly term: Term;
  request: SentRequest;
  withEntries?: SentRequest;
  install?: SentRequest;
  reply?: DeliveredReply;
  installReply?: DeliveredReply;
};

/** Lists, in time order, the evidence that a server has failed to apply an entry since `start`. */
export function proveStuck(
  start: Evidence,
  { event }: Stuck,
  { id, lastApplied }: ServerState,
  now: number,
): Evidence[] {
  const end = proof(now, id, `has applied only entries up to ${lastApplied}`);
  return [start, ...(event ? [event] : []), end].toSorted((a, b) => a.at - b.at);
}

export class ReplicationTrail {
  /** Keyed by follower. Only the newest term's exchange is relevant. */
  readonly #exchanges = new Map<NodeId, Exchange>();

  recordRequest(request: SentRequest): void {
    const { method, args, to } = request;
    if (method === 'RequestVote') return;
    let exchange = this.#exchanges.get(to);
    if (!exchange || exchange.term < args.term)
      this.#exchanges.set(to, (exchange = { term: args.term, request }));
    if (exchange.term !== args.term) return;
    exchange.request = request;
    if (method === 'InstallSnapshot') exchange.install = request;
    else if (args.entries.length > 0) exchange.withEntries = request;
  }

  recordReply(delivered: DeliveredReply): void {
    const { method, request, from } = delivered;
    const exchange = this.#exchanges.get(from);
    if (method === 'RequestVote' || exchange?.term !== request.args.term) return;
    exchange.reply = delivered;
    if (method === 'InstallSnapshot') exchange.installReply = delivered;
  }

  #exchangeWith(id: NodeId, term: Term): Exchange | undefined {
    const exchange = this.#exchanges.get(id);
    return exchange?.term === term ? exchange : undefined;
  }

  /** Explains why `behind` hasn't applied the entry. `awake` lists the running servers. */
  explain(entry: WaitingEntry, behind: ServerState, awake: readonly ServerState[]): Stuck {
    const { leader, term, index, voters } = entry;
    const acks = leader.knowledge.acksOf(term);
    const has = (id: NodeId): boolean => id === leader.id || (acks.get(id)?.index ?? 0) >= index;
    const holders = voters.filter(has);
    if (behind !== leader && !has(behind.id)) return this.#explainMissingCopy(entry, behind);
    if (holders.length <= voters.length / 2) {
      const lacking = awake.find(({ id }) => voters.includes(id) && !has(id));
      const count = ` ${leader.id} knows of only ${holders.length} of ${voters.length} copies.`;
      const why = lacking
        ? this.#explainMissingCopy(entry, lacking)
        : { node: leader.id, text: '' };
      return { ...why, text: count + why.text };
    }
    const followers = holders.filter((id) => id !== leader.id);
    const last = this.#exchangeWith(behind === leader ? (followers[0] ?? '') : behind.id, term);
    const { request } = last ?? {};
    const commit = request?.method === 'AppendEntries' ? request.args.leaderCommit : undefined;
    if (!request || commit === undefined) return { node: leader.id, text: '' };
    const event = citeRequest(request);
    if (commit < index) {
      const times = holders.map((id) => acks.get(id)?.at ?? 0).toSorted((a, b) => a - b);
      const text =
        ` ${joinNames(followers)} acknowledged entry ${index}, so a majority (${holders.length} ` +
        `of ${voters.length}) has had it since ` +
        `${formatMs(times[Math.floor(voters.length / 2)] ?? 0)}. But the last leaderCommit that ` +
        `${leader.id} sent to ${request.to} is ${commit}.${COMMIT_QUESTION}`;
      return { node: leader.id, text, event };
    }
    const text =
      ` ${behind === leader ? 'A majority has' : `${behind.id} has acknowledged`} the entry, and ` +
      `${leader.id} has sent leaderCommit ${commit}.` +
      (behind === leader ? LEADER_APPLY_QUESTION : FOLLOWER_APPLY_QUESTION);
    return { node: behind.id, text, event };
  }

  #explainMissingCopy({ leader, term }: WaitingEntry, follower: ServerState): Stuck {
    const { id, view } = follower;
    const node = leader.id;
    const exchange = this.#exchangeWith(id, term);
    if (!exchange) return { node, text: ` ${node} has sent nothing to ${id} in this term.` };
    const { base } = leader.view;
    if (base.index > 0 && !view.holds(base)) return explainMissingSnapshot(leader, id, exchange);
    const { request, withEntries, reply } = exchange;
    const ack = leader.knowledge.acksOf(term).get(id);
    const known = ack
      ? `${id} has acknowledged only entries up to ${ack.index}`
      : `${id} has acknowledged nothing in this term`;
    const sent = withEntries
      ? `${node} last sent entries to ${id} at ${formatMs(withEntries.at)}`
      : `${node} has sent ${id} no entries in this term`;
    const answer = reply
      ? `In the last reply that ${node} received, at ${formatMs(reply.at)}, ${id} ` +
        describeReply(reply)
      : `${node} has received no reply from ${id}`;
    const text = ` ${known}, and its disk has ${describeLogEnd(view)}. ${sent}. ${answer}.`;
    return { node, text, event: citeRequest(withEntries ?? request) };
  }
}

function explainMissingSnapshot(
  { id: node, view }: ServerState,
  follower: NodeId,
  { install, installReply }: Exchange,
): Stuck {
  const needs =
    ` ${follower} needs the snapshot, because ${node}'s log starts after entry ` +
    `${view.base.index}.`;
  if (!install) return { node, text: `${needs} But ${node} has not sent it in this term.` };
  const fate =
    installReply?.request === install
      ? `and received the reply at ${formatMs(installReply.at)}`
      : 'and has received no reply';
  const text = `${needs} ${node} last sent a snapshot at ${formatMs(install.at)} ${fate}.`;
  return { node, text, event: citeRequest(install) };
}
