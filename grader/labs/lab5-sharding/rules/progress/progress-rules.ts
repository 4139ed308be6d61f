/** Liveness rules. Without them, a store that does nothing would pass. */
import type { EventOf, Millis, NodeId } from '#harness';
import { formatOperation, parseClientRequest } from '#kit/lab4';
import type { Operation, Outcome } from '#lab4';
import {
  shardOf,
  type Change,
  type Shard,
  type TransactionOperation,
} from '../../../../../labs/lab5-sharding/types.ts';
import { isChecked, type Evidence } from '../../../../kit/monitor.ts';
import { expectProgress, type ProgressRequirement } from '../../../../kit/quiet-period.ts';
import { cite, formatMs, proof } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import { formatChange, formatTransaction } from '../../story/labels.ts';
import { ALL_SHARDS, type ConfigWrite, type ShardMove } from '../../story/map-tracker.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { RunFacts, RunWatcher } from '../facts/run-facts.ts';
import { AbortedAttempts } from '../transactions/aborted-attempts.ts';
import { Obstacles } from '../transactions/obstacles.ts';
import { OverlappingCalls } from '../store/overlapping-calls.ts';
import { ReplyLog } from '../store/reply-log.ts';
import { EmptyInstalls } from '../moves/empty-installs.ts';
import { ShardQuiet } from '../facts/shard-quiet.ts';
import { Stalls, type Stall } from './stalls.ts';

const RULES = [
  'one-call-at-a-time',
  'serves-meanwhile',
  'shards-arrive',
  'calls-succeed',
  'changes-succeed',
  'tx/no-livelock',
  'transactions-succeed',
  'asks-seldom',
] as const;
type Context = RuleContext<typeof RULES>;

export const progressRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    const rules = new ProgressRules(context, facts);
    return {
      onWrite: (write) => rules.expectArrival(write),
      onStep: (step) => rules.stalls.recordStep(step),
      onEvent(event) {
        rules.obstacles.observe(event);
        rules.abortedAttempts.observe(event);
        rules.quiet.observe(event);
        rules.quietForChanges.observe(event);
        rules.stalls.observe(event);
        rules.replies.observe(event);
        rules.emptyInstalls.observe(event);
        if (event.type === 'invoke' && event.method === 'call') rules.expectAnswer(event);
        if (event.type === 'invoke' && event.method === 'change') rules.expectChange(event);
        if (event.type === 'invoke' && event.method === 'transact') rules.expectOutcome(event);
        if (event.type === 'return') rules.checkAnswer(event);
        if (event.type === 'send') rules.countReads(event);
      },
    };
  },
};

const MAX_TIME: Millis = 6000;
/**
 * The time limit when only a bare majority is connected. It leaves time for every request to time
 * out at an isolated server first.
 */
const MAX_MAJORITY_TIME: Millis = 30_000;
/** The time limit for a call whose clerk has a stale map, if the old owner doesn't reply. */
const MAX_SILENT_OWNER_TIME: Millis = 30_000;
/** Allows a clerk to poll the directory every 50 ms, plus retries of lost requests. */
const MAX_READS_PER_SECOND = 30;

type Invocation = EventOf<'invoke'>;

/** Identifies the clerk or controller that a scenario calls. */
const nameCallee = ({ node, life, method, args }: Invocation): string =>
  `${node} ${life} ${method === 'change' ? 0 : Number(args[0])}`;

class ProgressRules extends RulesWithFacts<Context, RunFacts> {
  readonly quiet: ShardQuiet;
  readonly quietForChanges = new ShardQuiet(this.facts, { needsMap: false });
  readonly stalls: Stalls;
  readonly #overlaps = new OverlappingCalls();
  readonly obstacles = new Obstacles();
  readonly abortedAttempts = new AbortedAttempts();
  readonly replies = new ReplyLog();
  readonly emptyInstalls = new EmptyInstalls();
  readonly #open = new Map<number, Invocation>();
  /** The pending calls, map changes and transactions that have a time limit, by call number. */
  readonly #limited = new Set<number>();
  /** The call numbers of everything that is pending on each clerk or controller. */
  readonly #busy = new Map<string, Set<number>>();
  /** When each clerk finished its latest successful call for each shard. */
  readonly #reached = new Map<string, Millis>();
  /** The directory requests of the last second, grouped by clerk and key. */
  readonly #reads = new Map<string, readonly EventOf<'send'>[]>();

  constructor(context: Context, facts: RunFacts) {
    super(context, facts);
    this.quiet = new ShardQuiet(facts);
    this.stalls = new Stalls(facts);
  }

  #expectProgress(quiet: ShardQuiet, requirement: Omit<ProgressRequirement, 'timeout'>): void {
    const report: ProgressRequirement['report'] = (now, deadline) => {
      const waited = now - Math.max(requirement.since, quiet.since ?? now);
      if (quiet.minority.isEmpty || Math.round(waited) >= MAX_MAJORITY_TIME)
        requirement.report(now, deadline);
      else this.#expectProgress(quiet, requirement);
    };
    expectProgress(this.context, quiet, { ...requirement, timeout: MAX_TIME, report });
  }

  #describeLimit(): string {
    return this.quiet.minority.isEmpty
      ? `The limit on a calm network is ${formatMs(MAX_TIME)}.`
      : `With a majority of each group connected, the limit is ${formatMs(MAX_MAJORITY_TIME)}.`;
  }

  #reportStall(rule: (typeof RULES)[number], { node, text, events }: Stall): void {
    this.report(
      rule,
      node,
      text,
      events.toSorted((a, b) => a.at - b.at),
    );
  }

  /**
   * Reports overlapping calls as the likely cause of a stall. Called only when another progress
   * rule has failed.
   */
  #reportOverlap(): void {
    const overlap = this.#overlaps.findRecent(this.context.now());
    if (overlap) this.#reportStall('one-call-at-a-time', overlap);
  }

  /** Reports a late transaction as a livelock if rivals have aborted it more than once. */
  #reportLivelock({ node, at }: Invocation, waits: string, events: readonly Evidence[]): void {
    const aborts = this.abortedAttempts.findAborts(node, at);
    if (aborts.length < 2 || !isChecked(this.context, 'transactions-succeed')) return;
    const text = `${waits} Other clients aborted ${aborts.length} of ${node}'s attempts.`;
    this.#reportStall('tx/no-livelock', { node, text, events: [...events, ...aborts.slice(-3)] });
  }

  #findOpenMove(shards: readonly Shard[]): ShardMove | undefined {
    // Part A's stand-in groups don't migrate shards.
    if (![...this.facts.roles.values()].some(({ role }) => role === 'server')) return undefined;
    const moves = shards.flatMap((shard) => this.facts.map.findOpenMove(shard) ?? []);
    return moves.toSorted((a, b) => a.num - b.num)[0];
  }

  // ---- calls-succeed, changes-succeed, serves-meanwhile ----

  expectAnswer(event: Invocation): void {
    const operation = event.args[1] as Operation;
    this.#open.set(event.call, event);
    this.#expectEnd('calls-succeed', event, formatOperation(operation), [shardOf(operation.key)]);
  }

  expectChange(event: Invocation): void {
    this.#expectEnd('changes-succeed', event, formatChange(event.args[0] as Change), ALL_SHARDS);
  }

  expectOutcome(event: Invocation): void {
    const operations = event.args[1] as readonly TransactionOperation[];
    const shards = operations.map(({ key }) => shardOf(key));
    this.#expectEnd('transactions-succeed', event, formatTransaction(operations), shards);
  }

  /**
   * Shrinking can produce a run that calls a clerk or controller while it is still busy. The
   * contract rules that out, so none of the overlapping calls has to finish.
   */
  #recordCall(event: Invocation): void {
    const { call } = event;
    const callee = nameCallee(event);
    const calls = this.#busy.get(callee) ?? new Set();
    if (calls.size === 0) this.#limited.add(call);
    for (const other of calls) this.#limited.delete(other);
    this.#busy.set(callee, calls.add(call));
  }

  #expectEnd(
    rule: 'calls-succeed' | 'changes-succeed' | 'transactions-succeed',
    event: Invocation,
    asked: string,
    shards: readonly Shard[],
  ): void {
    const { node, call, at } = event;
    this.#recordCall(event);
    const report = (now: Millis): void => {
      this.#reportOverlap();
      const waits =
        `${node} has not finished ${asked} after ${formatMs(now - at)}. ` + this.#describeLimit();
      const called = cite(event, `starts ${asked}`);
      const move = this.#findOpenMove(shards);
      const stuck = move && this.stalls.describeMove(move);
      // If a migration has stalled, report that first, since the client isn't at fault. We still
      // report the slow call below, because `shards-arrive` is disabled before step B3.
      if (stuck && rule !== 'changes-succeed')
        this.#reportStall('shards-arrive', {
          ...stuck,
          text: `${stuck.text} Meanwhile, ${node} is waiting for ${asked}.`,
        });
      const pending = proof(now, node, 'the call is still pending');
      if (rule === 'transactions-succeed' && !stuck)
        this.#reportLivelock(event, waits, [called, pending]);
      const locks = this.obstacles.findWaits(node, at);
      const events = [called, ...(stuck?.events ?? []), ...locks, pending];
      this.#reportStall(rule, { node, text: stuck ? `${waits} ${stuck.text}` : waits, events });
    };
    this.#expectProgress(rule === 'changes-succeed' ? this.quietForChanges : this.quiet, {
      node: this.facts.world.node(node),
      since: at,
      isPending: () => this.#limited.has(call),
      report,
    });
  }

  checkAnswer(event: EventOf<'return'>): void {
    const { call, value, at } = event;
    this.#limited.delete(call);
    for (const calls of this.#busy.values()) calls.delete(call);
    const asked = this.#open.get(call);
    this.#open.delete(call);
    if (!asked) return;
    const { node: client, at: since } = asked;
    const operation = asked.args[1] as Operation;
    const route = `${nameCallee(asked)} ${shardOf(operation.key)}`;
    if ((value as Outcome).status === 'ok') return void this.#reached.set(route, at);
    const move = this.#findReadyMove(operation, since);
    if (!move) return;
    const knowsOwner = (this.#reached.get(route) ?? -Infinity) > this.#installedAt(move);
    if (!knowsOwner && !this.#couldFindOwner(move, since, at)) return;
    const text =
      `${client} got no result for ${formatOperation(operation)} within ${formatMs(at - since)}, ` +
      `although ${move.to} was up and had the key's shard all that time.`;
    const cause = this.#explainExpiry(event, shardOf(operation.key));
    this.#reportStall('serves-meanwhile', {
      node: cause?.node ?? client,
      text: cause ? `${text} ${cause.text}` : text,
      events: [
        ...(cause?.events ?? []),
        cite(asked, `calls ${formatOperation(operation)}`),
        cite(event, 'returns unknown'),
      ],
    });
  }

  /** If a call reached the owner but its session was gone, the shard's state may have been lost. */
  #explainExpiry(returned: EventOf<'return'>, shard: Shard): Stall | undefined {
    const { sent } = this.replies.findReply(returned, 'session-expired') ?? {};
    const move = this.facts.map.lastMoveOf(shard);
    if (!sent || !move?.from) return undefined;
    const expired = cite(sent, 'replies session-expired');
    const install = this.emptyInstalls.find(shard);
    if (install)
      return {
        node: install.evidence.node,
        text: `${sent.node} replied session-expired. ${install.text}`,
        events: [{ ...install.evidence, isFocus: true }, expired],
      };
    const text =
      `${sent.node} replied session-expired after the shard had moved from ${move.from}. Were ` +
      'its sessions lost in the freeze or the install, or did the clerk send a client ID ' +
      'from a different shard?';
    return { node: sent.node, text, events: [expired] };
  }

  #installedAt(move: ShardMove): Millis {
    return this.facts.map.doneAt('InstallShard', move) ?? Infinity;
  }

  #areUpSince(servers: readonly NodeId[], since: Millis): boolean {
    return servers.every((id) => {
      const { isAwake, awakeSince } = this.facts.world.node(id);
      return isAwake && awakeSince < since;
    });
  }

  /** Returns the key's last move, if its new owner has held the shard and been up since `since`. */
  #findReadyMove({ key }: Operation, since: Millis): ShardMove | undefined {
    const { map } = this.facts;
    const move = map.lastMoveOf(shardOf(key));
    if (!move || this.#installedAt(move) >= since) return undefined;
    return this.#areUpSince(map.newest.groups[move.to] ?? [], since) ? move : undefined;
  }

  /** A clerk with a stale map needs the directory, and more time if an old owner is silent. */
  #couldFindOwner({ shard }: ShardMove, since: Millis, until: Millis): boolean {
    const { map, roles } = this.facts;
    const directory = [...roles].flatMap(([id, { role }]) => (role === 'directory' ? [id] : []));
    if (!this.#areUpSince(directory, since)) return false;
    if (Math.round(until - since) >= MAX_SILENT_OWNER_TIME) return true;
    return map.configs.every(({ shards, groups }) =>
      this.#areUpSince(groups[shards[shard] ?? ''] ?? [], since),
    );
  }

  // ---- shards-arrive ----

  expectArrival({ num, at, event }: ConfigWrite): void {
    const { map } = this.facts;
    // Ignore shards that a newer configuration has moved again. All others must arrive on time.
    const findLate = (): ShardMove | undefined =>
      map
        .movesOf(num)
        .find((one) => !map.isDone('InstallShard', one) && map.lastMoveOf(one.shard)?.num === num);
    const report = (now: Millis): void => {
      const late = findLate();
      if (!late) return;
      this.#reportOverlap();
      const { node, text, events } = this.stalls.describeMove(map.findOpenMove(late.shard) ?? late);
      this.#reportStall('shards-arrive', {
        node,
        text:
          `${text} Configuration ${num} was written ${formatMs(now - at)} ago. ` +
          this.#describeLimit(),
        events: [cite(event, `holds configuration ${num}`), ...events],
      });
    };
    this.#expectProgress(this.quiet, {
      since: at,
      isPending: () => findLate() !== undefined,
      report,
    });
  }

  // ---- asks-seldom ----

  countReads(event: EventOf<'send'>): void {
    const { node: client, to, message, at } = event;
    const { roles } = this.facts;
    const request = parseClientRequest(message);
    const role = roles.get(client);
    if (!request || roles.get(to)?.role !== 'directory' || role?.role === 'directory') return;
    this.#overlaps.observe(event);
    if (role?.role !== 'client' || !isChecked(this.context, 'asks-seldom')) return;
    const { operation, session } = request.args;
    const asked = `${client} ${session?.clientId} ${operation.key}`;
    const reads = [...(this.#reads.get(asked) ?? []), event].filter((one) => at - one.at < 1000);
    this.#reads.set(asked, reads);
    // We can't tell which clerk sent a request that has no session, so multiply the limit by the
    // number of clerks.
    if (reads.length <= MAX_READS_PER_SECOND * (session ? 1 : role.clerks)) return;
    this.#reportOverlap();
    const text =
      `${client} asked the directory for ${operation.key} ${reads.length} times in one second. ` +
      `The limit is ${MAX_READS_PER_SECOND} per clerk.`;
    this.report('asks-seldom', client, text, [
      cite(reads[0] ?? event, `asks for ${operation.key}`),
      cite(event, 'asks for it again'),
    ]);
  }
}
