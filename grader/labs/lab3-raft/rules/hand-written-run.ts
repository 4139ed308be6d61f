/** Builds Raft traces event by event, for testing the rules. */
import { pack, type NodeId, type Plain } from '#harness';
import type { Entry, Index, LogCell, Term } from '../../../../labs/lab3-raft/types.ts';
import type { MonitorFactory, Rule } from '../../../kit/monitor.ts';
import { lab3Rules } from './index.ts';
import {
  HandWrittenRpcRun,
  type SentMessage,
} from '../../../tests/support/kit/hand-written-run.ts';

type Cells = { readonly [cell: string]: unknown };
type LogPosition = readonly [index: Index, term: Term];

/** Ignored by default, because most tests start elections without waiting for a timeout. */
const TIMER_RULES: ReadonlySet<string> = new Set(['election-timeout', 'starts-election']);

export const createEntry = (term: Term, command: Plain): Entry => ({ term, command });

/** Creates a log cell. `behind` is the index and term of the snapshot's last entry. */
export const createLog = (entries: readonly Entry[], behind: LogPosition = [0, 0]): LogCell => ({
  lastIncludedIndex: behind[0],
  lastIncludedTerm: behind[1],
  entries,
});

export const createGrant = (term: Term) => ({ term, voteGranted: true });
export const createVoteRefusal = (term: Term) => ({ term, voteGranted: false });
export const createAppendSuccess = (term: Term) => ({ term, success: true });
export const createAppendRefusal = (term: Term) => ({ term, success: false });

/** The E4 monitor, which handles membership changes. */
const membershipMonitors = (): readonly MonitorFactory[] =>
  lab3Rules.monitors.filter((one) => one.rules.includes('counts-by-newest'));

/** The monitors for parts A to D. The challenge monitors assume different scenarios. */
function basicMonitors(): readonly MonitorFactory[] {
  const challenges = new Set(
    lab3Rules.rules.filter(({ from }) => from.startsWith('E')).map(({ id }) => id),
  );
  return lab3Rules.monitors.filter((one) => !one.rules.some((id) => challenges.has(id)));
}

export class HandWrittenRaftRun extends HandWrittenRpcRun {
  readonly #servers: readonly NodeId[];
  readonly #members: readonly NodeId[] | undefined;

  /** Starts the servers in `all`. For step E4, `members` lists the initial voters. */
  constructor(
    options: { readonly [name: string]: Plain } = {},
    all = ['n1', 'n2', 'n3'],
    members?: readonly NodeId[],
    monitors = members ? membershipMonitors() : basicMonitors(),
  ) {
    super(monitors, options);
    this.#servers = all;
    this.#members = members;
    // Backdate the starts, so that any server may begin an election at time 0.
    this.now = -1000;
    for (const node of all) this.start(node);
    this.now = 0;
  }

  /** The violated rules in rule book order, excluding opt-in (`onRequest`) and timer rules. */
  get brokenRules(): readonly string[] {
    return this.#findBrokenRules(({ id, onRequest }) => !onRequest && !TIMER_RULES.has(id));
  }

  get brokenRulesOnRequest(): readonly string[] {
    return this.#findBrokenRules(({ onRequest = false }) => onRequest);
  }

  get brokenMembershipRules(): readonly string[] {
    return this.#findBrokenRules(({ from }) => from === 'E4');
  }

  get brokenTimerRules(): readonly string[] {
    return this.#findBrokenRules(({ id }) => TIMER_RULES.has(id));
  }

  #findBrokenRules(isIncluded: (rule: Rule) => boolean): readonly string[] {
    const broken = new Set(this.violations.map(({ rule }) => rule));
    return lab3Rules.rules
      .filter((rule) => isIncluded(rule) && broken.has(rule.id))
      .map(({ id }) => id);
  }

  override start(node: NodeId): this {
    super.start(node).probe(node, 'servers', this.#servers);
    return this.#members ? this.probe(node, 'members', this.#members) : this;
  }

  restart(node: NodeId): this {
    return this.crash(node).start(node);
  }

  // ---- Messages ----

  send(from: NodeId, to: NodeId, message: Plain, forged = false): SentMessage {
    const sent = this.emitSend(from, to, message, forged);
    const { method = '', call = 0 } = (message ?? {}) as { method?: string; call?: number };
    return { ...sent, method, call };
  }

  ask(from: NodeId, to: NodeId, method: string, args: object, forged = false): SentMessage {
    const call = this.next();
    return this.send(from, to, { kind: 'rpc', method, call, args: args as Plain }, forged);
  }

  requestVote(
    from: NodeId,
    to: NodeId,
    term: Term,
    [lastLogIndex, lastLogTerm]: LogPosition = [0, 0],
  ) {
    const args = { term, candidateId: from, lastLogIndex, lastLogTerm };
    return this.ask(from, to, 'RequestVote', args);
  }

  append(
    from: NodeId,
    to: NodeId,
    term: Term,
    prev: LogPosition,
    entries: readonly Entry[] = [],
    leaderCommit = 0,
    forged = false,
  ): SentMessage {
    const [prevLogIndex, prevLogTerm] = prev;
    const args = { term, leaderId: from, prevLogIndex, prevLogTerm, entries, leaderCommit };
    return this.ask(from, to, 'AppendEntries', args, forged);
  }

  install(
    from: NodeId,
    to: NodeId,
    term: Term,
    included: LogPosition,
    data: Plain,
    forged = false,
  ) {
    const [lastIncludedIndex, lastIncludedTerm] = included;
    const args = { term, leaderId: from, lastIncludedIndex, lastIncludedTerm, data };
    return this.ask(from, to, 'InstallSnapshot', args, forged);
  }

  // ---- The disk and the service ----

  override save(node: NodeId, cells: Cells): this {
    return super.save(node, pack(cells, 'cells').value as never);
  }

  propose(node: NodeId, command: Plain, value: object | null): this {
    return this.startProposal(node, command)(value);
  }

  /** Starts a `propose` call, and returns a function that completes it. */
  startProposal(node: NodeId, command: Plain): (value: object | null) => this {
    const call = this.next();
    const event = { node, life: this.life(node), call, method: 'propose' };
    this.emit({ type: 'invoke', ...event, args: [command] });
    return (value) => this.emit({ type: 'return', ...event, value: value as Plain });
  }

  apply(node: NodeId, index: Index, command: Plain): this {
    return this.probe(node, 'apply', { index, command });
  }

  restore(node: NodeId, [lastIncludedIndex, lastIncludedTerm]: LogPosition, data: Plain): this {
    return this.probe(node, 'restore', { lastIncludedIndex, lastIncludedTerm, data });
  }

  // ---- Common sequences of correct behavior ----

  /** Elects `node` with the votes of `voters`, then sends each of them a heartbeat. */
  elect(node: NodeId, term: Term, voters: readonly NodeId[], end: LogPosition = [0, 0]): this {
    this.save(node, { currentTerm: term, votedFor: node });
    for (const voter of voters) {
      const arrival = this.deliver(this.requestVote(node, voter, term, end));
      this.save(voter, { currentTerm: term, votedFor: node });
      this.deliver(this.reply(arrival, createGrant(term)));
    }
    for (const voter of voters)
      this.exchange(this.append(node, voter, term, end), createAppendSuccess(term));
    return this;
  }

  /** Has the leader accept and save a command. Returns the new log. */
  proposeAndSave(
    node: NodeId,
    term: Term,
    log: readonly Entry[],
    command: Plain,
  ): readonly Entry[] {
    const answer = this.startProposal(node, command);
    const longer = [...log, createEntry(term, command)];
    this.save(node, { log: createLog(longer) });
    answer({ index: longer.length, term });
    return longer;
  }

  /** Replicates the entries after index `had` to a follower, and delivers its acknowledgment. */
  replicate(from: NodeId, to: NodeId, term: Term, log: readonly Entry[], had = 0): this {
    const prev: LogPosition = [had, log[had - 1]?.term ?? 0];
    const arrival = this.deliver(this.append(from, to, term, prev, log.slice(had)));
    this.save(to, { log: createLog(log) });
    this.deliver(this.reply(arrival, createAppendSuccess(term)));
    return this;
  }
}

/** n1 sends a heartbeat every 50 ms until the given time, and each one is acknowledged. */
export function beats(
  run: HandWrittenRaftRun,
  until: number,
  term = 1,
  to: readonly string[] = ['n2', 'n3'],
): HandWrittenRaftRun {
  for (let at = run.now + 50; at <= until; at += 50)
    for (const peer of to)
      run.at(at).exchange(run.append('n1', peer, term, [0, 0]), createAppendSuccess(term));
  return run;
}
