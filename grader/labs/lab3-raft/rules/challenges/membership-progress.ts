/**
 * Checks that, in a calm period, members apply accepted commands and the leader accepts
 * valid membership changes (step E4).
 */
import { canonical, type Millis } from '#harness';
import type { Command, Configuration, Term } from '../../../../../labs/lab3-raft/types.ts';
import type { RuleContext } from '../rule-texts.ts';
import { citeProposal } from '../cite-events.ts';
import { cite, formatMs } from '../../../../kit/values.ts';
import {
  extendDeadline,
  EXTENSION,
  formatLimit,
  type Deadline,
} from '../../../../kit/extend-deadline.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import {
  countDifferences,
  isConfiguration,
  describeConfiguration,
  majoritySize,
  type AppliedConfigurations,
  type PlacedConfiguration,
} from '../facts/configurations.ts';
import { proveStuck, ReplicationTrail } from '../progress/explain-stuck.ts';
import type { NodeEvent } from '../facts/requests.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import { formatPosition as position } from '../texts/descriptions.ts';
import type { ServerState } from '../facts/server-state.ts';
import type { AcceptedProposal } from '../facts/run-watcher.ts';
import { MAX_TIME_TO_APPLY } from '../wire/wire.ts';

type Context = RuleContext<['members-keep-up', 'accepts-permitted-change']>;

const MAX_WAIT_MS: Millis = 1500;

export class MembershipProgressRules extends RulesWithFacts<Context, RunFacts> {
  readonly trail = new ReplicationTrail();
  readonly #configurations: AppliedConfigurations;
  /** For each valid membership change that the leader rejected, the first rejection. */
  #refusals = new Map<string, NodeEvent>();

  constructor(context: Context, facts: RunFacts, configurations: AppliedConfigurations) {
    super(context, facts);
    this.#configurations = configurations;
  }

  restart(): void {
    this.#refusals = new Map();
  }

  #newest({ view }: ServerState): PlacedConfiguration {
    return this.#configurations.newestConfigurationInLog(this.facts.members ?? [], view);
  }

  /**
   * Whether the run has been calm from `since` on, and neither the leader nor a running member
   * knows a newer term. A removed server's term doesn't count, since the others may ignore it.
   */
  #isQuiet(leader: ServerState, since: Millis, term: Term): boolean {
    const { calmSince, hasCutLinks } = this.facts.world;
    if (calmSince === undefined || calmSince > since || hasCutLinks) return false;
    const members = this.#newest(leader).servers.map((id) => this.facts.server(id));
    return [leader, ...members].every((one) => !one.isUp || one.knownTerm <= term);
  }

  // ---- members-keep-up ----

  expectApplied(accepted: AcceptedProposal): void {
    const { server, at, command, proposed } = accepted;
    const { life } = server;
    const { servers } = isConfiguration(command) ? command : this.#newest(server);
    if (!this.#isQuiet(server, at, proposed.term)) return;
    const check = (): void => {
      if (!this.#isQuiet(server, at, proposed.term) || !server.isUp || server.life !== life) return;
      const current = this.#newest(server);
      // A leader that has committed its own removal no longer has to make progress.
      if (!current.servers.includes(server.id) && server.lastApplied >= current.index) return;
      const members = current.servers.filter((id) => servers.includes(id));
      const awake = members
        .map((id) => this.facts.server(id))
        .filter((one) => one.isAwake && one.awakeSince <= at);
      const running = current.servers.filter((id) => this.facts.server(id).isAwake);
      if (running.length < majoritySize(current)) return;
      const behind = awake.find((one) => one.lastApplied < proposed.index);
      if (!behind) return;
      const deadline = { nodes: [server, behind], since: at, limit: MAX_TIME_TO_APPLY };
      if (extendDeadline(this.context, deadline)) this.context.after(EXTENSION, check);
      else this.#reportBehind(behind, awake, current, accepted, deadline);
    };
    this.context.after(MAX_TIME_TO_APPLY, check);
  }

  #reportBehind(
    behind: ServerState,
    awake: readonly ServerState[],
    configuration: PlacedConfiguration,
    accepted: AcceptedProposal,
    deadline: Deadline,
  ): void {
    const { server, at, proposed } = accepted;
    const now = this.context.now();
    const { id, lastApplied } = behind;
    const entry = { leader: server, ...proposed, voters: configuration.servers };
    const stuck = this.trail.explain(entry, behind, awake);
    const text =
      `${server.id}, leading term ${proposed.term}, accepted entry ${position(proposed)} at ` +
      `${formatMs(at)}. The run was calm, but ${formatMs(now - at)} later ${id} has applied ` +
      `only entries up to ${lastApplied}; the limit is ${formatLimit(deadline)}. The ` +
      `configuration is ${describeConfiguration(configuration)}.${stuck.text}`;
    const events = proveStuck(citeProposal(accepted), stuck, behind, now);
    this.report('members-keep-up', stuck.node, text, events);
  }

  // ---- accepts-permitted-change ----

  /** Returns a hint if the program may be comparing the change with the initial configuration. */
  #describeInitialConfiguration({ servers }: Configuration): string {
    const first = this.facts.members ?? [];
    if (countDifferences(first, servers) < 2) return '';
    return ` The initial configuration, which no longer applies, was ${first.join(', ')}.`;
  }

  checkRefusedChange(server: ServerState, command: Command, event: NodeEvent): void {
    const { at } = event;
    if (!isConfiguration(command)) return;
    const { id, life, leadingTerm, lastApplied, view } = server;
    const newest = this.#newest(server);
    const key = `${id} ${life} ${leadingTerm} ${newest.index} ${canonical(command)}`;
    const isPermitted =
      leadingTerm > 0 &&
      server.isLogExact &&
      this.#isQuiet(server, at, leadingTerm) &&
      countDifferences(newest.servers, command.servers) === 1 &&
      newest.servers.includes(id) &&
      newest.index <= lastApplied &&
      view.termAt(lastApplied) === leadingTerm;
    if (!isPermitted) return void this.#refusals.delete(key);
    const since = this.#refusals.get(key) ?? event;
    this.#refusals.set(key, since);
    if (at - since.at < MAX_WAIT_MS) return;
    const text =
      `${id} leads term ${leadingTerm} in a calm period, and has applied both an entry from ` +
      `that term and the configuration ${describeConfiguration(newest)}. But it has refused to ` +
      `change to ${command.servers.join(', ')} for ${formatMs(at - since.at)}.` +
      this.#describeInitialConfiguration(command);
    this.report('accepts-permitted-change', id, text, [
      cite(since, 'refuses the change for the first time'),
      cite(event, 'refuses it again'),
    ]);
  }
}
