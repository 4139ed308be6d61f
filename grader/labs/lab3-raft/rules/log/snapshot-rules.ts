/** Checks what a snapshot contains, what it replaces, and when it is sent and acknowledged (§7). */
import type { Plain } from '#harness';
import { isChecked, type Evidence } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { Index, Snapshot, Term } from '../../../../../labs/lab3-raft/types.ts';
import { citeArrival, citeRequest } from '../cite-events.ts';
import { isFields, cite } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import { formatPosition as position, describeLogEnd } from '../texts/descriptions.ts';
import {
  describeIndexSource,
  hasInstalledBase,
  INSTALL_QUESTION,
} from '../progress/explain-cause.ts';
import { followerKey, type ServerState } from '../facts/server-state.ts';
import type { NodeEvent, SentRequest } from '../facts/requests.ts';
import { ServiceHistory } from '../facts/service-history.ts';
import type { DeliveredReply, SentReply, DurableSave, RunWatcher } from '../facts/run-watcher.ts';

const RULES = [
  'no-gap-on-disk',
  'snapshot-forward',
  'snapshot-applied',
  'refuses-old-terms',
  'snapshot-term',
  'snapshot-content',
  'snapshot-when-needed',
  'snapshot-once',
  'apply-committed',
  'install-durable',
] as const;
type Context = RuleContext<typeof RULES>;

type InstallRequest = SentRequest & { readonly method: 'InstallSnapshot' };

/**
 * Resending an acknowledged snapshot this many times is a violation. A few resends are tolerated,
 * since they may have been under way when the acknowledgment arrived.
 */
const MAX_RESENDS = 6;

const SOURCE_QUESTION = ' Where does your server get the data that it saves or sends?';
const COPY_QUESTION = " Does your follower save the leader's snapshot unchanged?";

export const snapshotRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new SnapshotRules(context, facts);
  const needsHistory = isChecked(context, 'snapshot-content');
  return {
    onApply: (server, index, command, event) => {
      rules.checkLogDiscarded(server, index, event);
      if (needsHistory) rules.history.recordApplied(index, command);
    },
    onRestore: (server, snapshot, event) => {
      const { lastIncludedIndex, data } = snapshot;
      const now = cite(event, `restores a snapshot up to entry ${lastIncludedIndex}`);
      rules.checkContent(server, lastIncludedIndex, data, now);
      if (lastIncludedIndex > server.diskAtStart.view.base.index)
        rules.checkNotStale(server, lastIncludedIndex, now);
    },
    onPuppetRequest: ({ method, args }) => {
      if (method === 'InstallSnapshot')
        rules.history.recordPuppetSnapshot(args.lastIncludedIndex, args.data);
    },
    onSaveDurable: (saved) => {
      if ('log' in saved.cells || 'snapshot' in saved.cells) rules.checkSaved(saved);
    },
    onRequest: (request, server) => {
      if (request.method === 'InstallSnapshot') rules.checkSent(request, server);
    },
    onReplyDelivered: (delivered) => rules.recordAcknowledgement(delivered),
    onReply: (reply) => {
      const { request } = reply.delivery;
      if (request.method === 'InstallSnapshot') rules.checkAnswer(reply, request);
    },
  };
}

const describeSnapshotEnd = ({
  lastIncludedIndex,
  lastIncludedTerm,
}: Omit<Snapshot, 'data'>): string =>
  position({ index: lastIncludedIndex, term: lastIncludedTerm });

class SnapshotRules extends RulesWithFacts<Context, RunFacts> {
  readonly history = new ServiceHistory();
  /** By `followerKey`: the newest acknowledged snapshot, and how many times it has been resent. */
  readonly #acked = new Map<string, { index: Index; event: NodeEvent; again: number }>();

  // ---- On the disk: no-gap-on-disk, snapshot-forward, snapshot-applied ----

  checkSaved({ server, event, before }: DurableSave): void {
    const { id, disk } = server;
    const { snapshot, log } = disk;
    const covered = snapshot?.lastIncludedIndex ?? 0;
    const now = cite(
      event,
      () =>
        `saves; its disk now has ${snapshot ? `a snapshot up to ${covered}` : 'no snapshot'} ` +
        `and a log that starts at index ${log.lastIncludedIndex + 1}`,
    );
    if (log.lastIncludedIndex > covered) {
      const text =
        `The log on ${id}'s disk starts after entry ${log.lastIncludedIndex}, but ` +
        (snapshot
          ? `its snapshot covers only entries up to ${covered}. `
          : 'there is no snapshot. ') +
        `If ${id} crashed now, it would lose the entries in between.`;
      this.report('no-gap-on-disk', id, text, [now]);
    }
    const earlier = before.snapshot?.lastIncludedIndex ?? 0;
    if (covered < earlier) {
      const text =
        `${id} replaces its saved snapshot up to entry ${earlier} with an older one up to entry ` +
        `${covered}. ` +
        (server.installedSnapshots.has(covered)
          ? 'A leader sent that snapshot. How does your InstallSnapshot handler detect an old one?'
          : 'What does your `snapshot` do when the service calls it late, with an old index?');
      this.report('snapshot-forward', id, text, [now]);
    }
    if (log.lastIncludedIndex !== before.log.lastIncludedIndex)
      this.#checkTerm(server, log.lastIncludedIndex, log.lastIncludedTerm, now, {
        place: 'log',
        question: hasInstalledBase(server) ? INSTALL_QUESTION : '',
      });
    if (!snapshot || snapshot === before.snapshot) return;
    if (covered !== earlier && !server.installedSnapshots.has(covered))
      this.#checkApplied(server, covered, now);
    this.#checkTerm(server, covered, snapshot.lastIncludedTerm, now, {
      place: 'snapshot',
      question: hasInstalledBase(server) ? COPY_QUESTION : '',
    });
    this.checkContent(server, covered, snapshot.data, now);
  }

  #checkApplied(server: ServerState, index: Index, now: Evidence): void {
    const { id, lastApplied } = server;
    if (index <= lastApplied) return;
    this.checkNotStale(server, index, now);
    const text =
      `${id} has a snapshot that covers entries up to ${index}, but has applied only entries up ` +
      `to ${lastApplied}.` +
      describeIndexSource(server, index);
    this.report('snapshot-applied', id, text, [now]);
  }

  /** Checks that the snapshot didn't come from the leader of an older term. */
  checkNotStale(
    { id, staleSnapshots, installedSnapshots, knownTerm }: ServerState,
    index: Index,
    now: Evidence,
  ): void {
    if (!staleSnapshots.has(index) || installedSnapshots.has(index)) return;
    const text =
      `${id} accepts a snapshot that covers entries up to ${index} from a leader of an older ` +
      `term, although ${id} had already reached term ${knownTerm}.`;
    this.report('refuses-old-terms', id, text, [now]);
  }

  // ---- snapshot-term, snapshot-content ----

  #checkTerm(
    { id }: ServerState,
    index: Index,
    term: Term,
    now: Evidence,
    { place, question }: { readonly place: string; readonly question: string },
  ): void {
    if (index === 0) return;
    const { committed, entryTree } = this.facts;
    const known = entryTree.entriesAt(index);
    const right = committed.at(index)?.term ?? known.find((one) => one.term === term)?.term;
    if (right === term || (right === undefined && known.length === 0)) return;
    const is = right ?? known[0]?.term ?? 0;
    const first = entryTree.find({ index, term: is });
    const text =
      `${id}'s ${place} has lastIncludedIndex ${index} and lastIncludedTerm ${term}, but ` +
      `entry ${index} has term ${is}.${question}`;
    const proofs = first
      ? [cite(first.event, `entry ${position(first)} is first ${first.how}`)]
      : [];
    this.report('snapshot-term', id, text, [...proofs, now]);
  }

  checkContent(
    { id, installedSnapshots }: ServerState,
    index: Index,
    data: Plain,
    now: Evidence,
  ): void {
    const wrong = this.history.findDataError(index, data);
    if (wrong === undefined) return;
    const text =
      `${id} has a snapshot that covers entries up to ${index}, but its data ${wrong}.` +
      (installedSnapshots.has(index) ? COPY_QUESTION : isFields(data) ? '' : SOURCE_QUESTION);
    this.report('snapshot-content', id, text, [now]);
  }

  // ---- Sent snapshots: snapshot-when-needed, snapshot-once ----

  #checkNeeded({ from, to, args }: InstallRequest, now: Evidence): void {
    const { view } = this.facts.server(to);
    if (!view.holds({ index: args.lastIncludedIndex, term: args.lastIncludedTerm })) return;
    const text =
      `${from} sends ${to} a snapshot that ends at ${describeSnapshotEnd(args)}, but ${to} ` +
      `already has those entries: its disk has ${describeLogEnd(view)}.`;
    this.report('snapshot-when-needed', from, text, [now]);
  }

  checkSent(request: InstallRequest, server: ServerState): void {
    const { lastIncludedIndex: index, lastIncludedTerm, data, term } = request.args;
    const now = citeRequest(request);
    if (index > (server.disk.snapshot?.lastIncludedIndex ?? 0))
      this.#checkApplied(server, index, now);
    this.#checkTerm(server, index, lastIncludedTerm, now, {
      place: 'InstallSnapshot',
      question: ' Where does your leader get the lastIncludedTerm that it sends?',
    });
    this.checkContent(server, index, data, now);
    this.#checkNeeded(request, now);
    const acked = this.#acked.get(followerKey(server, term, request.to));
    if (!acked || index > acked.index) return;
    if (++acked.again < MAX_RESENDS) return;
    const text =
      `${request.to} acknowledged the snapshot up to entry ${acked.index}, but ${server.id} has ` +
      `sent it ${acked.again} more times since then.`;
    const first = cite(acked.event, `receives ${request.to}'s acknowledgment of the snapshot`);
    this.report('snapshot-once', server.id, text, [first, now]);
  }

  recordAcknowledgement({ server, from, request, reply, event }: DeliveredReply): void {
    const { method, args } = request;
    if (method !== 'InstallSnapshot' || reply.term !== args.term) return;
    const key = followerKey(server, args.term, from);
    const index = args.lastIncludedIndex;
    if (index > (this.#acked.get(key)?.index ?? 0))
      this.#acked.set(key, { index, event, again: 0 });
  }

  // ---- apply-committed during InstallSnapshot ----

  /**
   * Reports a follower that applies an entry from its old log after receiving a conflicting
   * snapshot. It must "discard the entire log" (Figure 13, step 7).
   */
  checkLogDiscarded({ id, view, pending }: ServerState, index: Index, event: NodeEvent): void {
    const own = view.entryAt(index);
    const committed = this.facts.committed.at(index);
    if (!own || !committed || committed.term === own.term) return;
    const given = [...pending.values()].find(
      ({ request: { method, args }, isStale }) =>
        method === 'InstallSnapshot' && !isStale && args.lastIncludedIndex >= index,
    );
    if (!given) return;
    const text =
      `${id} applies entry ${position({ index, term: own.term })} from its own log, but it ` +
      "received a snapshot whose last entry isn't in that log, so it must discard the log.";
    const now = cite(event, `applies entry ${index}`);
    this.report('apply-committed', id, text, [citeArrival(given), now]);
  }

  // ---- install-durable ----

  checkAnswer({ server, delivery, reply, event }: SentReply, request: InstallRequest): void {
    const { id, view } = server;
    const { term, lastIncludedIndex: index } = request.args;
    if (reply.term !== term || delivery.isStale) return;
    if (view.holds({ index, term: request.args.lastIncludedTerm })) return;
    const text =
      `${id} acknowledges the snapshot that ends at ${describeSnapshotEnd(request.args)}, but ` +
      `its disk has ${describeLogEnd(view)} and ` +
      `${view.base.index > 0 ? `a snapshot up to entry ${view.base.index}` : 'no snapshot'}.`;
    const now = cite(event, 'acknowledges the snapshot');
    this.report('install-durable', id, text, [citeArrival(delivery), now]);
  }
}
