/**
 * Checks that membership changes by one server at a time, and that each server uses the newest
 * configuration in its log (step E4).
 */
import type { Millis } from '#harness';
import type { Configuration, Index, Snapshot, Term } from '../../../../../labs/lab3-raft/types.ts';
import type { Evidence, MonitorFactory } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import { citeProposal, citeRequest } from '../cite-events.ts';
import { cite, formatMs, joinNames } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import {
  AppliedConfigurations,
  countDifferences,
  isConfiguration,
  majoritySize,
  describeConfiguration,
  describeInstalled,
  majorityIndex,
  type PlacedConfiguration,
} from '../facts/configurations.ts';
import { RunFacts } from '../facts/run-facts.ts';
import { MembershipProgressRules } from './membership-progress.ts';
import { TraceReader } from '../facts/trace-reader.ts';
import { formatPosition as position } from '../texts/descriptions.ts';
import type { NodeEvent } from '../facts/requests.ts';
import type { ServerState } from '../facts/server-state.ts';
import type { DurableSave, RunWatcher } from '../facts/run-watcher.ts';
import { ELECTION_TIMEOUT_MIN } from '../wire/wire.ts';

const RULES = [
  'counts-by-newest',
  'leaves-when-removed',
  'snapshot-servers',
  'one-change-at-a-time',
  'own-term-first',
  'members-keep-up',
  'accepts-permitted-change',
] as const;
type Context = RuleContext<typeof RULES>;

/** Time allowed to step down after applying one's own removal, excluding pauses and disk waits. */
const MAX_TIME_AFTER_REMOVAL: Millis = ELECTION_TIMEOUT_MIN;

function watch(context: Context, facts: RunFacts): RunWatcher {
  const configurations = new AppliedConfigurations();
  const rules = new MembershipRules(context, facts, configurations);
  const progress = new MembershipProgressRules(context, facts, configurations);
  return {
    onRequest: (request, server) => {
      if (request.method === 'RequestVote') return;
      progress.trail.recordRequest(request);
      if (request.method === 'InstallSnapshot')
        rules.checkSnapshotServers(server, request.args, request.event);
      const now = citeRequest(request);
      rules.checkLeader(server, request.args.term, now);
      if (request.method === 'AppendEntries')
        rules.checkCommitted(server, request.args.leaderCommit, now);
    },
    onReplyDelivered: (delivered) => progress.trail.recordReply(delivered),
    onProposalAccepted: (accepted) => {
      rules.checkLeader(accepted.server, accepted.proposed.term, citeProposal(accepted));
      progress.expectApplied(accepted);
    },
    onProposalRefused: (server, command, event) =>
      progress.checkRefusedChange(server, command, event),
    onSaveDurable: (saved) => {
      rules.checkSavedChanges(saved);
      const { server, before, event } = saved;
      const { snapshot } = server.disk;
      if (snapshot && snapshot !== before.snapshot)
        rules.checkSnapshotServers(server, snapshot, event);
    },
    onApply: (server, index, command, event) => {
      const now = cite(event, `applies entry ${index}`);
      rules.checkCommitted(server, index, now);
      if (!isConfiguration(command)) return;
      configurations.record(index, command);
      rules.recordRemoval(server, index, command, now);
    },
    onCalm: () => progress.restart(),
  };
}

/** The fields needed from a saved snapshot or an InstallSnapshot request. */
type SnapshotServers = Pick<Snapshot, 'lastIncludedIndex' | 'servers'>;

/** A leader that has applied its own removal. */
type RemovedLeader = {
  readonly index: Index;
  readonly life: number;
  readonly term: Term;
  readonly awake: Millis;
  readonly now: Evidence;
};

class MembershipRules extends RulesWithFacts<Context, RunFacts> {
  readonly #configurations: AppliedConfigurations;
  /**
   * The highest index that each server could have committed since restarting, under any of its
   * configurations.
   */
  readonly #countedCommitted = new Map<
    ServerState,
    { readonly life: number; readonly index: Index }
  >();
  readonly #removedLeaders = new Map<ServerState, RemovedLeader>();
  /** The save that added each configuration to a log, by server and index. */
  readonly #arrivals = new Map<string, Evidence>();

  constructor(context: Context, facts: RunFacts, configurations: AppliedConfigurations) {
    super(context, facts);
    this.#configurations = configurations;
  }

  #newest({ view }: ServerState, upTo?: Index): PlacedConfiguration {
    return this.#configurations.newestConfigurationInLog(this.facts.members ?? [], view, upTo);
  }

  #arrivalOf({ id }: ServerState, { index }: PlacedConfiguration): readonly Evidence[] {
    const came = this.#arrivals.get(`${id} ${index}`);
    return came ? [came] : [];
  }

  // ---- What a leader can know to be committed ----

  /**
   * Updates and returns the highest index that the leader could have committed. Only members of
   * `configuration` count, and the leader's own copy needn't be saved.
   */
  #count(server: ServerState, configuration: Configuration): Index {
    const acks = server.knowledge.acksOf(server.leadingTerm);
    const has = (id: string): Index => (id === server.id ? Infinity : (acks.get(id)?.index ?? 0));
    const index = server.termsLedInThisLife.size === 0 ? 0 : majorityIndex(configuration, has);
    const before = this.#countedCommitted.get(server);
    const most = before?.life === server.life ? Math.max(before.index, index) : index;
    this.#countedCommitted.set(server, { life: server.life, index: most });
    return most;
  }

  /**
   * Returns an upper bound on the server's commit index. A server can learn of commits from its
   * followers' acknowledgments, from another leader, or from the snapshot it loaded at startup.
   */
  #committedBound(server: ServerState, configuration: Configuration): Index {
    const { knowledge, diskAtStart } = server;
    const counted = this.#count(server, configuration);
    return Math.max(counted, knowledge.highestClaim.commit, diskAtStart.view.base.index);
  }

  // ---- counts-by-newest ----

  checkCommitted(server: ServerState, index: Index, now: Evidence): void {
    // Check only servers that have led. Skip unsaved logs, which may hold a newer configuration.
    if (!this.facts.members || server.termsLedInThisLife.size === 0 || !server.isLogExact) return;
    const configuration = this.#newest(server);
    if (index <= this.#committedBound(server, configuration)) return;
    const { id, leadingTerm, knowledge } = server;
    const acks = [...knowledge.acksOf(leadingTerm)].filter(([, ack]) => ack.index >= index);
    const have = [id, ...acks.map(([peer]) => peer)];
    const text =
      `${id} leads term ${leadingTerm} and treats entry ${index} as committed, knowing only of ` +
      `copies on ${joinNames(have)}. The newest configuration in ${id}'s log is ` +
      `${describeConfiguration(configuration)}, so it needs ${majoritySize(configuration)} of ` +
      'those servers.';
    const ackProofs = acks
      .slice(0, 1)
      .map(([peer, ack]) => cite(ack.event, `learns that ${peer} has entries up to ${ack.index}`));
    this.report('counts-by-newest', id, text, [
      ...this.#arrivalOf(server, configuration),
      ...ackProofs,
      now,
    ]);
  }

  /** Checks that a new leader has enough votes, and that a removed leader steps down. */
  checkLeader(server: ServerState, term: Term, now: Evidence): void {
    if (server.termsLedInThisLife.has(term)) return this.#checkStepDown(server, term, now);
    if (!this.facts.members || !server.isLogExact) return;
    const { id } = server;
    const campaign = server.campaigns.get(term);
    const votes = [id, ...(campaign?.granted.keys() ?? [])];
    const configuration = this.#newest(server);
    const counted = configuration.servers.filter((one) => votes.includes(one));
    if (counted.length >= majoritySize(configuration)) return;
    const text =
      `${id} leads term ${term} with votes from ${joinNames(votes)}. The newest configuration in ` +
      `${id}'s log is ${describeConfiguration(configuration)}, so it needs ` +
      `${majoritySize(configuration)} of those servers.` +
      describeInstalled(id, server.installedSnapshots, configuration);
    const began = campaign ? [cite(campaign.event, `starts an election in term ${term}`)] : [];
    this.report('counts-by-newest', id, text, [
      ...this.#arrivalOf(server, configuration),
      ...began,
      now,
    ]);
  }

  // ---- leaves-when-removed ----

  recordRemoval(
    server: ServerState,
    index: Index,
    { servers }: Configuration,
    now: Evidence,
  ): void {
    const { id, life, leadingTerm: term } = server;
    if (term === 0 || server.knownTerm > term || servers.includes(id)) return;
    // Ignore the removal if the log has a later configuration, which may have added the server
    // back. This happens when a restarted server replays its log.
    if (this.#newest(server).index > index) return;
    this.#removedLeaders.set(server, { index, life, term, awake: server.awakeTime(now.at), now });
  }

  #checkStepDown(server: ServerState, term: Term, now: Evidence): void {
    const left = this.#removedLeaders.get(server);
    if (left?.life !== server.life || left.term !== term) return;
    if (this.#newest(server).index !== left.index) return;
    const since = server.awakeTime(now.at) - left.awake;
    if (since * Math.min(1, server.clock.slowestSince(left.now.at)) <= MAX_TIME_AFTER_REMOVAL)
      return;
    const text =
      `${server.id} still acts as leader of term ${term}, ${formatMs(since)} (excluding pauses) ` +
      `after it applied its own removal. The limit is ${formatMs(MAX_TIME_AFTER_REMOVAL)}.`;
    this.report('leaves-when-removed', server.id, text, [left.now, now]);
  }

  // ---- snapshot-servers ----

  /** Checks the member list in a saved or sent snapshot. */
  checkSnapshotServers(
    { id, installedSnapshots }: ServerState,
    { lastIncludedIndex, servers }: SnapshotServers,
    event: NodeEvent,
  ): void {
    const valid = this.#configurations.validAt(this.facts.members ?? [], lastIncludedIndex);
    if (servers && countDifferences(servers, valid.servers) === 0) return;
    const said = servers ? `servers ${servers.join(', ')}` : 'no servers';
    const text =
      `${id}'s snapshot covers entries up to ${lastIncludedIndex} and lists ${said}, but the ` +
      `configuration at that index is ${describeConfiguration(valid)}.` +
      describeInstalled(id, installedSnapshots, valid);
    const verb = event.type === 'send' ? 'sends' : 'saves';
    const now = cite(event, `${verb} a snapshot up to entry ${lastIncludedIndex}, with ${said}`);
    this.report('snapshot-servers', id, text, [now]);
  }

  // ---- New configurations: one-change-at-a-time, own-term-first ----

  checkSavedChanges({ server, event, firstNew, before }: DurableSave): void {
    const first = this.facts.members ?? [];
    // Record what the server could have committed under its configuration before this save.
    this.#count(server, this.#configurations.newestConfigurationInLog(first, before.view));
    const { view, leadingTerm } = server;
    for (let index = firstNew ?? Infinity; index <= view.lastIndex; index++) {
      const entry = view.entryAt(index);
      if (!entry || !isConfiguration(entry.command)) continue;
      const change = { servers: entry.command.servers, index };
      const now = cite(event, `saves the configuration ${describeConfiguration(change)}`);
      this.#arrivals.set(`${server.id} ${index}`, now);
      if (entry.term === leadingTerm) this.#checkChange(server, change, now);
    }
  }

  #checkChange(server: ServerState, change: PlacedConfiguration, now: Evidence): void {
    const { id, leadingTerm, view } = server;
    const previous = this.#newest(server, change.index - 1);
    // The same save may include a snapshot, whose entries are committed but no longer in the log.
    const committed = Math.max(this.#committedBound(server, previous), view.base.index);
    const bound = Math.min(committed, change.index - 1);
    const start =
      `${id} leads term ${leadingTerm} and appends the configuration ` +
      `${describeConfiguration(change)}`;
    const differences = countDifferences(previous.servers, change.servers);
    if (differences !== 1)
      this.report(
        'one-change-at-a-time',
        id,
        `${start}. It differs from the previous one, ${describeConfiguration(previous)}, by ` +
          `${differences} servers, but a change must add or remove exactly one.`,
        [now],
      );
    if (previous.index > bound)
      this.report(
        'one-change-at-a-time',
        id,
        `${start}. The previous one is ${describeConfiguration(previous)}, but ${id} only knows ` +
          `that entries up to ${bound} are committed.`,
        [now],
      );
    const term = view.termAt(bound) ?? leadingTerm;
    if (term === leadingTerm) return;
    const text =
      `${start} before committing an entry of its own term. ${id} only knows that entries up to ` +
      `${position({ index: bound, term })} are committed.`;
    this.report('own-term-first', id, text, [...server.citeLeading(leadingTerm), now]);
  }
}

export const membershipMonitor: MonitorFactory = {
  rules: RULES,
  create: (context) => new TraceReader(new RunFacts(context, [{ rules: RULES, watch }])),
};
