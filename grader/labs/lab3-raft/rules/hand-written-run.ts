/** A hand-written run of Raft. */
import { pack, type NodeId, type Plain } from '#harness';
import type { Entry, Index, LogCell, Term } from '../../../../labs/lab3-raft/types.ts';
import type { MonitorFactory, Rule } from '../../../kit/monitor.ts';
import { lab3Rules } from './index.ts';
import {
  HandWrittenRpcRun,
  type SentMessage,
} from '../../../tests/support/kit/hand-written-run.ts';

type Cells = { readonly [cell: string]: unknown };
/** Index and term. */
type LogPosition = readonly [index: Index, term: Term];

/** Most hand-written runs start an election when they need one, not when a timer runs out. */
const TIMER_RULES: ReadonlySet<string> = new Set(['election-timeout', 'starts-election']);

export const createEntry = (term: Term, command: Plain): Entry => ({ term, command });

/** A log of these entries, behind a snapshot. */
export const createLog = (entries: readonly Entry[], behind: LogPosition = [0, 0]): LogCell => ({
  lastIncludedIndex: behind[0],
  lastIncludedTerm: behind[1],
  entries,
});

export const createGrant = (term: Term) => ({ term, voteGranted: true });
export const createVoteRefusal = (term: Term) => ({ term, voteGranted: false });
export const createAppendSuccess = (term: Term) => ({ term, success: true });
export const createAppendRefusal = (term: Term) => ({ term, success: false });

/** E4's own monitor: it knows stories in which servers come and go. */
const membershipMonitors = (): readonly MonitorFactory[] =>
  lab3Rules.monitors.filter((one) => one.rules.includes('counts-by-newest'));

/** The monitors of the parts that everybody does: those of the challenges know other stories. */
function basicMonitors(): readonly MonitorFactory[] {
  const challenges = new Set(
    lab3Rules.rules.filter(({ from }) => from.startsWith('E')).map(({ id }) => id),
  );
  return lab3Rules.monitors.filter((one) => !one.rules.some((id) => challenges.has(id)));
}

export class HandWrittenRaftRun extends HandWrittenRpcRun {
  readonly #servers: readonly NodeId[];
  readonly #members: readonly NodeId[] | undefined;

  /** All of `all` are started, n1 to n3 unless said; `members`: those that vote at first, in E4. */
  constructor(
    options: { readonly [name: string]: Plain } = {},
    all = ['n1', 'n2', 'n3'],
    members?: readonly NodeId[],
    monitors = members ? membershipMonitors() : basicMonitors(),
  ) {
    super(monitors, options);
    this.#servers = all;
    this.#members = members;
    // They started long ago: any of them may start an election now.
    this.now = -1000;
    for (const node of all) this.start(node);
    this.now = 0;
  }

  /** The rules that were broken, in the order of the rule book, except for the next two kinds. */
  get brokenRules(): readonly string[] {
    return this.#findBrokenRules(({ id, onRequest }) => !onRequest && !TIMER_RULES.has(id));
  }

  get brokenRulesOnRequest(): readonly string[] {
    return this.#findBrokenRules(({ onRequest = false }) => onRequest);
  }

  get brokenTimerRules(): readonly string[] {
    return this.#findBrokenRules(({ id }) => TIMER_RULES.has(id));
  }

  #findBrokenRules(isAsked: (rule: Rule) => boolean): readonly string[] {
    const broken = new Set(this.violations.map(({ rule }) => rule));
    return lab3Rules.rules
      .filter((rule) => isAsked(rule) && broken.has(rule.id))
      .map(({ id }) => id);
  }

  override start(node: NodeId): this {
    super.start(node).probe(node, 'servers', this.#servers);
    return this.#members ? this.probe(node, 'members', this.#members) : this;
  }

  restart(node: NodeId): this {
    return this.crash(node).start(node);
  }

  // ---- The wire ----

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

  /** A proposal that is answered later. */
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

  // ---- Right programs at work ----

  /** A server is elected by all that are named, and says so to each. */
  elect(node: NodeId, term: Term, voters: readonly NodeId[], end: LogPosition = [0, 0]): this {
    this.save(node, { currentTerm: term, votedFor: node });
    for (const voter of voters) {
      const came = this.deliver(this.requestVote(node, voter, term, end));
      this.save(voter, { currentTerm: term, votedFor: node });
      this.deliver(this.reply(came, createGrant(term)));
    }
    for (const voter of voters)
      this.exchange(this.append(node, voter, term, end), createAppendSuccess(term));
    return this;
  }

  /** The leader takes commands, and has them on its disk. */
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

  /** A follower accepts what follows `from` entries, and the leader hears of it. */
  replicate(from: NodeId, to: NodeId, term: Term, log: readonly Entry[], had = 0): this {
    const prev: LogPosition = [had, log[had - 1]?.term ?? 0];
    const came = this.deliver(this.append(from, to, term, prev, log.slice(had)));
    this.save(to, { log: createLog(log) });
    this.deliver(this.reply(came, createAppendSuccess(term)));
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
