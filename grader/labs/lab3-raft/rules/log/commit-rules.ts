/** Checks which entries a server commits and applies (§5.3, §5.4.2). */
import type { NodeId, Plain } from '#harness';
import type { Evidence } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { Command, Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import { explainIfAlike } from '../../../../kit/differences.ts';
import { citeRequest } from '../cite-events.ts';
import { cite, isDeepEqual, proof, toText } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import {
  describeIndexSource,
  describeMissedRestore,
  describeNextNull,
} from '../progress/explain-cause.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import { mayHaveInMemory } from './log-rules.ts';
import { formatPosition as position, describeLogEnd } from '../texts/descriptions.ts';
import type { DeliveredRequest } from '../facts/requests.ts';
import type { ServerState } from '../facts/server-state.ts';
import type { DeliveredReply, RunWatcher } from '../facts/run-watcher.ts';

const RULES = [
  'tells-commit-index',
  'commit-min',
  'apply-committed',
  'commit-self-durable',
  'commit-own-term',
  'commit-majority',
  'apply-order',
  'restore-forward',
  'state-machine-safety',
] as const;
type Context = RuleContext<typeof RULES>;

export const commitRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new CommitRules(context, facts);
  return {
    onReplyDelivered: (delivered) => rules.recordReply(delivered),
    onRequest: (request, server) => {
      if (request.method !== 'AppendEntries') return;
      const { leaderCommit, term } = request.args;
      const now = citeRequest(request);
      rules.checkSentCommitIndex(server, request.to, term, leaderCommit, now);
      if (leaderCommit > rules.committedBound(server))
        rules.reportTooFar(server, leaderCommit, term, now);
    },
    onApply: (server, index, command, event) => {
      const now = cite(event, () => `applies ${toText(command)} at index ${index}`);
      rules.checkApplyOrder(server, index, now);
      rules.checkSameCommand(server, index, command, now);
      if (index > rules.committedBound(server))
        rules.reportTooFar(server, index, server.leadingTerm, now);
      rules.recordApplied(index, command, now);
    },
    onRestore: (server, { lastIncludedIndex }, event) => {
      const now = cite(event, `restores a snapshot up to entry ${lastIncludedIndex}`);
      rules.checkRestoreForward(server, lastIncludedIndex, now);
      if (lastIncludedIndex > rules.committedBound(server))
        rules.reportTooFar(server, lastIncludedIndex, server.leadingTerm, now);
    },
  };
}

class CommitRules extends RulesWithFacts<Context, RunFacts> {
  /** The first command that any server applied at each index. */
  readonly #firstApplied = new Map<Index, { command: Command; row: Evidence }>();

  /** The last acknowledgment that each leader received. */
  readonly #lastAck = new Map<NodeId, DeliveredReply>();

  recordReply(delivered: DeliveredReply): void {
    const { method, reply, request, server } = delivered;
    if (method === 'AppendEntries' && request.method === method && reply.success)
      this.#lastAck.set(server.id, delivered);
  }

  #proveLastAck(leader: NodeId): Evidence | undefined {
    const ack = this.#lastAck.get(leader);
    if (ack?.request.method !== 'AppendEntries' || ack.event.life < ack.server.life)
      return undefined;

    const { term, prevLogIndex, entries } = ack.request.args;
    const last = prevLogIndex + entries.length;
    const text =
      `receives ${ack.from}'s acknowledgment of prevLogIndex ${prevLogIndex} plus ` +
      `${entries.length} ${entries.length === 1 ? 'entry' : 'entries'} in term ${term}, which ` +
      `covers only entries up to ${last}`;
    return cite(ack.event, text);
  }

  /** Returns the highest index that the server can know to be committed. */
  committedBound(server: ServerState): Index {
    const plausible = ({ request, hasHeldPrevious }: DeliveredRequest): boolean => {
      if (request.method !== 'AppendEntries') return false;
      const { prevLogIndex, prevLogTerm } = request.args;
      return hasHeldPrevious || mayHaveInMemory(server, prevLogIndex, prevLogTerm);
    };
    return server.knowledge.committedBound(plausible);
  }

  // ---- tells-commit-index ----

  /**
   * Checks that leaderCommit is at least the last index that the leader applied before it was
   * elected. The leader may, however, cap leaderCommit at the follower's last acknowledged index.
   */
  checkSentCommitIndex(
    server: ServerState,
    to: NodeId,
    term: Term,
    leaderCommit: Index,
    now: Evidence,
  ): void {
    const { id, campaigns, knowledge, diskAtStart } = server;
    const campaign = campaigns.get(term);
    const ack = knowledge.acksOf(term).get(to);
    // Skip a restarted server that ignores its snapshot, since other rules report that bug.
    if (leaderCommit < diskAtStart.view.base.index) return;
    if (!campaign || !ack || leaderCommit >= Math.min(campaign.appliedAtStart, ack.index)) return;
    const text =
      `${id} had applied entries up to ${campaign.appliedAtStart} before it was elected in ` +
      `term ${term}, but it sends leaderCommit ${leaderCommit} to ${to}.`;
    this.report('tells-commit-index', id, text, [
      cite(campaign.event, `starts an election, having applied up to ${campaign.appliedAtStart}`),
      now,
    ]);
  }

  // ---- Premature commits ----

  reportTooFar(server: ServerState, index: Index, term: Term, now: Evidence): void {
    if (this.facts.members) return; // `counts-by-newest` counts these majorities.
    const { highestClaim } = server.knowledge;
    // Report a leader for miscounting acknowledgments, unless it has been deposed and may have
    // taken the index from another leader's leaderCommit.
    if (
      server.termsLedInThisLife.has(term) &&
      (server.knownTerm <= term || highestClaim.commit < index)
    )
      return this.#reportMiscount(server, index, term, now);
    const { id } = server;
    const known = server.knowledge.committed;
    const { event, commit } = highestClaim;
    const claimProof = event ? [cite(event, `receives leaderCommit ${commit}`)] : [];
    if (highestClaim.commit >= index) {
      const text =
        `${id} treats entry ${index} as committed. A leader has committed entries up to ` +
        `${highestClaim.commit}, but ${id} hasn't confirmed that its log matches the leader's ` +
        `up to entry ${index}.`;

      return this.report('commit-min', id, text, [...claimProof, now]);
    }
    const text =
      `${id} treats entry ${index} as committed. From the messages it has received since it ` +
      `started, it can only know that entries up to ${known} are committed.` +
      describeIndexSource(server, index);
    this.report('apply-committed', id, text, [...claimProof, now]);
  }

  #reportMiscount(server: ServerState, index: Index, term: Term, now: Evidence): void {
    const { id, knowledge, view } = server;
    const servers = this.facts.serverNames.length;
    const { replicated, inMemory } = knowledge.countReplicas(term, view, servers);
    const acks = [...knowledge.acksOf(term)].filter(([, ack]) => ack.index > 0);
    const holders = acks.flatMap(([peer, ack]) => (ack.index >= index ? peer : []));
    const others = acks.flatMap(([peer, ack]) =>
      ack.index < index ? `${peer} only up to ${ack.index}` : [],
    );
    const said =
      (holders.join(', ') || 'none') + (others.length > 0 ? ` (${others.join(', ')})` : '');
    const events = acks
      .filter(([, ack]) => ack.index >= index)
      .slice(0, 2)
      .map(([peer, ack]) =>
        cite(ack.event, `receives ${peer}'s acknowledgment of entries up to ${ack.index}`),
      );
    const entry = this.facts.leaders.termAt(term, index) ?? view.termAt(index) ?? term;
    const what = position({ index, term: entry });
    const start = `${id} leads term ${term} and treats entry ${what} as committed`;
    const lastAck = this.#proveLastAck(id);
    const proven = events.length === 0 && lastAck ? [lastAck] : events;
    const report = (rule: (typeof RULES)[number], why: string): void =>
      this.report(rule, id, `${start}. ${why}`, [...proven, now]);
    const ownTerm = this.facts.leaders.termAt(term, inMemory) === term;
    if (replicated < inMemory && ownTerm && inMemory >= index)
      return report(
        'commit-self-durable',
        `Entry ${inMemory} has a majority only if ${id} counts its own copy, but its disk has ` +
          `${describeLogEnd(view)}.`,
      );
    if (entry !== term && replicated >= index)
      return report(
        'commit-own-term',
        `A majority has this entry, but it is from term ${entry}, and no majority has ` +
          `acknowledged an entry from term ${term}.`,
      );
    if (replicated < index && inMemory >= index)
      return report(
        'commit-self-durable',
        `The entry has a majority only if ${id} counts its own copy, but its disk has ` +
          `${describeLogEnd(view)}.`,
      );
    return report(
      'commit-majority',
      `That takes ${Math.floor(servers / 2) + 1} of ${servers} servers. Its own disk has ` +
        `${describeLogEnd(view)}. Acknowledgments of this entry in this term: ${said}.` +
        describeIndexSource(server, index),
    );
  }

  // ---- apply-order, restore-forward ----

  checkApplyOrder(server: ServerState, index: Index, now: Evidence): void {
    const { id, lastApplied } = server;
    if (index === lastApplied + 1) return;
    const before =
      lastApplied === 0
        ? 'it has applied nothing since it started'
        : `the last entry it applied was ${lastApplied}`;
    const text =
      `${id} applies entry ${index}, but ${before}.` +
      (describeMissedRestore(server, index) ||
        (index > lastApplied ? describeNextNull(server) : ''));
    this.report('apply-order', id, text, [now]);
  }

  checkRestoreForward({ id, lastApplied }: ServerState, index: Index, now: Evidence): void {
    if (index > lastApplied) return;
    const text =
      `${id} restores its service to the state after entry ${index}, but has already applied ` +
      `entries up to ${lastApplied}.`;
    this.report('restore-forward', id, text, [now]);
  }

  // ---- state-machine-safety ----

  checkSameCommand({ id }: ServerState, index: Index, command: Command, now: Evidence): void {
    const differs = (other: Plain, first: Evidence): void => {
      const text =
        `${id} applies ${toText(command)} at index ${index}, but the committed command there is ` +
        `${toText(other)}.` +
        explainIfAlike('command', other, command);
      this.report('state-machine-safety', id, text, [first, now]);
    };
    const first = this.#firstApplied.get(index);
    if (first && !isDeepEqual(first.command, command)) return differs(first.command, first.row);
    const committed = this.facts.committed.at(index);
    const entry = committed && this.facts.entryTree.find({ index, term: committed.term });
    if (!committed || !entry || isDeepEqual(entry.command, command)) return;
    const said = `entry ${position(entry)} (${toText(entry.command)}) is committed`;
    differs(entry.command, proof(committed.at, entry.event.node, said));
  }

  recordApplied(index: Index, command: Command, row: Evidence): void {
    if (!this.#firstApplied.has(index)) this.#firstApplied.set(index, { command, row });
  }
}
