/** Checks the entries that a leader sends and the results of `propose` (§5.3, Figure 3). */
import type { NodeId } from '#harness';
import type { Evidence } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { Entry, Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import { citeProposal, citeRequest, citeTermArrival } from '../cite-events.ts';
import { explainIfAlike } from '../../../../kit/differences.ts';
import { cite, proof, toText } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import { LastSuccesses } from '../facts/last-successes.ts';
import type { Position } from '../facts/server-disk.ts';
import { BackoffRules } from './backoff-rules.ts';
import { ProposalRules } from './proposal-rules.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import { describeLogEnd, formatPosition as position } from '../texts/descriptions.ts';
import { describeTermSource } from '../progress/explain-cause.ts';
import type { ServerState } from '../facts/server-state.ts';
import type { SentRequest } from '../facts/requests.ts';
import type { AcceptedProposal, RunWatcher } from '../facts/run-watcher.ts';

const RULES = [
  'leader-completeness',
  'names-own-entry',
  'leader-append-only',
  'step-down',
  'entry-origin',
  'log-matching',
  'accepts-matching-entries',
  'next-index-backs-off',
  'propose-index',
  'log-holds-proposals',
] as const;
type Context = RuleContext<typeof RULES>;

type AppendRequest = SentRequest & { readonly method: 'AppendEntries' };

export const replicationRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const proposals = new ProposalRules(context, facts);
  const rules = new ReplicationRules(context, facts, proposals);
  const backoff = new BackoffRules(context, facts, rules.successes);
  return {
    onRequest: (request, server) => {
      if (request.method === 'RequestVote') return;
      if (!server.termsLedInThisLife.has(request.args.term))
        rules.checkLeaderCompleteness(server, request.args.term, citeRequest(request));
      if (request.method === 'AppendEntries') rules.checkAppendEntries(request, server);
      backoff.recordRequest(request, server);
    },
    onRequestDelivered: ({ request }) => backoff.recordDelivery(request),
    onReply: (reply) => backoff.recordReply(reply),
    onReplyDelivered: (received) => backoff.checkBackoff(received),
    onProposal: (command) => proposals.countProposal(command),
    onProposalAccepted: (accepted) => {
      const { server, proposed } = accepted;
      if (!server.termsLedInThisLife.has(proposed.term))
        rules.checkLeaderCompleteness(server, proposed.term, citeProposal(accepted));
      rules.checkProposal(accepted);
    },
    onPuppetRequest: (request) => proposals.countPuppetEntries(request),
    onSaveDurable: (saved) => proposals.checkSavedEntries(saved),
  };
}

class ReplicationRules extends RulesWithFacts<Context, RunFacts> {
  readonly successes = new LastSuccesses();
  readonly #proposals: ProposalRules;
  /** The log positions that `propose` has returned. */
  readonly #returnedPositions = new Set<string>();

  constructor(context: Context, facts: RunFacts, proposals: ProposalRules) {
    super(context, facts);
    this.#proposals = proposals;
  }

  // ---- leader-completeness ----

  checkLeaderCompleteness(server: ServerState, term: Term, now: Evidence): void {
    const committed = this.facts.committed.lastBefore(term);
    if (!committed || !server.isLogExact || server.view.holds(committed)) return;
    const { id, view } = server;
    const text =
      `${id} leads term ${term} with ${describeLogEnd(view)}, so it is missing entry ` +
      `${position(committed)}, which was committed in an earlier term.`;
    this.#reportMissingEntry(id, committed, text, now);
  }

  #reportMissingEntry(id: NodeId, { index, term }: Position, text: string, now: Evidence): void {
    const { at, by } = this.facts.committed.at(index) ?? { at: 0, by: term };
    const shown = this.facts.entryTree.find({ index, term })?.event.node ?? id;
    const said = `entry ${position({ index, term })} is committed in term ${by}`;
    this.report('leader-completeness', id, text, [proof(at, shown, said), now]);
  }

  // ---- AppendEntries ----

  checkAppendEntries(request: AppendRequest, server: ServerState): void {
    const { term, prevLogIndex, prevLogTerm, entries } = request.args;
    const now = citeRequest(request);
    this.#checkPrevious(request, server, now);
    this.#checkAgreement(server, term, { index: prevLogIndex, term: prevLogTerm }, now);
    let previous = prevLogTerm;
    for (let i = 0, index = prevLogIndex + 1; i < entries.length; i++, index++) {
      const entry = entries[i] as Entry;
      if (!this.#checkAgreement(server, term, { index, term: entry.term }, now)) return;
      if (!this.#checkSentEntry(server, term, index, entry, previous, now)) return;
      previous = entry.term;
    }
  }

  #checkPrevious({ args, to }: AppendRequest, server: ServerState, now: Evidence): void {
    const prev = { index: args.prevLogIndex, term: args.prevLogTerm };
    const { id, ledTerms, view } = server;
    const isStart = prev.index === 0 && prev.term === 0;
    // `holds` accepts any term for an index inside the snapshot, but no entry has term 0.
    const isOnDisk = prev.term > 0 && view.holds(prev);
    const own = prev.term === args.term || ledTerms.has(prev.term) || isOnDisk;
    if (isStart || (prev.index > 0 && (own || this.facts.entryTree.find(prev)))) return;
    const text =
      `${id} sends prevLogIndex ${prev.index} with prevLogTerm ${prev.term}, but no leader ` +
      `created such an entry. ${id}'s disk has ${describeLogEnd(view)}, and ${to}'s has ` +
      `${describeLogEnd(this.facts.server(to).view)}.` +
      (prev.index > 0 && prev.index <= view.base.index
        ? ` ${id}'s snapshot covers entries up to ${view.base.index}. For which of them does ` +
          'your leader still know the term, and what must it send for the others?'
        : '');
    this.report('names-own-entry', id, text, [...this.successes.prove(id, to, prev.index), now]);
  }

  /**
   * Compares an entry with those that the leader has sent before in this term, and with the
   * committed ones.
   */
  #checkAgreement(server: ServerState, term: Term, here: Position, now: Evidence): boolean {
    const { id } = server;
    const { index } = here;
    const shown = this.facts.leaders.termAt(term, index);

    if (shown !== undefined && shown !== here.term) {
      const text =
        `As leader of term ${term}, ${id} first sent entry ${position({ index, term: shown })}, ` +
        `and now sends ${position(here)} instead.`;
      this.report('leader-append-only', id, text, [...server.citeLeading(term), now]);
      this.#reportDeposed(server, term, now);
      return false;
    }
    const committed = this.facts.committed.at(index);
    if (!committed || committed.by > term || committed.term === here.term) return true;
    const text =
      `${id} leads term ${term} and has entry ${position(here)}, but entry ` +
      `${position({ index, term: committed.term })} was committed in term ${committed.by}.`;
    this.#reportMissingEntry(id, { index, term: committed.term }, text, now);
    return false;
  }

  /** Also reports step-down if the sender's log changed because it had been deposed. */
  #reportDeposed({ id, receivedTerms }: ServerState, term: Term, now: Evidence): void {
    const newer = receivedTerms.find((one) => one.term > term);
    if (!newer) return;
    const text =
      `${id} still acts as leader of term ${term}, although it received ` +
      `${describeTermSource(newer)} with term ${newer.term} and its own log has changed.`;
    this.report('step-down', id, text, [citeTermArrival(newer), now]);
  }

  #checkSentEntry(
    server: ServerState,
    term: Term,
    index: Index,
    entry: Entry,
    previous: Term,
    now: Evidence,
  ): boolean {
    const verdict = this.facts.entryTree.compare(index, entry, previous);
    if (verdict === 'known') return true;
    const { id } = server;
    const here = { index, term: entry.term };
    if (verdict === 'new') {
      this.#proposals.checkProposed(server.id, here, entry.command, now);
      if (entry.term === term || server.ledTerms.has(entry.term)) return true;
      const text = `${id} sends entry ${position(here)}, but no leader created that entry.`;
      this.report('entry-origin', id, text, [now]);
      return false;
    }
    const known = this.facts.entryTree.find(here);
    const what =
      verdict === 'other-command'
        ? `with the command ${toText(entry.command)}`
        : `after an entry of term ${previous}`;
    const difference =
      known && verdict === 'other-command'
        ? explainIfAlike('command', known.command, entry.command)
        : '';
    const text =
      `${id} sends entry ${position(here)} ${what}, which differs from what ` +
      `${known?.event.node} ${known?.how} earlier.${difference} How does your leader look up ` +
      'the entries that it sends?';
    const said = `entry ${position(here)} is first ${known?.how}: ${toText(known?.command)}`;
    const first = known ? [cite(known.event, said)] : [];
    this.report('log-matching', id, text, [...first, now]);
    return false;
  }

  // ---- propose-index ----

  checkProposal({ server, event, command, proposed }: AcceptedProposal): void {
    const { id } = server;
    const { index, term } = proposed;
    const now = cite(
      event,
      () => `${event.method} returns index ${index} in term ${term} for ${toText(command)}`,
    );
    const verdict = this.facts.entryTree.compare(index, { term, command }, undefined);
    if (verdict === 'new') this.#proposals.checkProposed(id, proposed, command, now);
    const known = this.facts.entryTree.find(proposed);
    if (verdict === 'other-command' && known) {
      const text =
        `propose on ${id} returns ${position(proposed)} for ${toText(command)}, but that entry ` +
        `already holds ${toText(known.command)}.` +
        explainIfAlike('command', known.command, command);
      const first = cite(
        known.event,
        `entry ${position(proposed)} is first ${known.how}: ${toText(known.command)}`,
      );
      this.report('propose-index', id, text, [first, now]);
    } else if (this.#returnedPositions.has(position(proposed))) {
      const place = position(proposed);
      const text = `propose on ${id} returns ${place} twice. Each proposal needs its own entry.`;
      this.report('propose-index', id, text, [now]);
    }
    this.#returnedPositions.add(position(proposed));
    const committed = this.facts.committed.at(index);
    if (!committed || committed.by > term || committed.term === term) return;
    const text =
      `propose on ${id} returns index ${index} in term ${term}, but entry ` +
      `${position({ index, term: committed.term })} was already committed in term ${committed.by}.`;
    const said = `entry ${position({ index, term: committed.term })} is committed`;
    this.report('propose-index', id, text, [proof(committed.at, id, said), now]);
  }
}
