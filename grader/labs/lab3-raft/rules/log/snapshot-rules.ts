/** What a snapshot holds, what it may take the place of, and when it is acknowledged (§7). */
import type { Millis, Plain } from '#harness';
import { isChecked, type Evidence } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { Index, Snapshot, Term } from '../../../../../labs/lab3-raft/types.ts';
import { cite, proof } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import {
  describeRequest,
  formatPosition as position,
  describeLogEnd,
} from '../texts/descriptions.ts';
import {
  describeIndexSource,
  hasInstalledBase,
  INSTALL_QUESTION,
} from '../progress/explain-cause.ts';
import { followerKey, type ServerState } from '../facts/server-state.ts';
import type { SentRequest } from '../facts/requests.ts';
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
 * So often a snapshot may be sent again to who has acknowledged it: what was under way, and more.
 */
const MAX_RESENDS = 6;

const COPY_QUESTION = " Does your follower save the leader's snapshot as it has arrived?";

export const snapshotRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new SnapshotRules(context, facts);
  const needsHistory = isChecked(context, 'snapshot-content');
  return {
    onApply: (server, index, command, { at }) => {
      rules.appliesOwn(server, index, at);
      if (needsHistory) rules.history.recordApplied(index, command);
    },
    onRestore: (server, snapshot, { at }) => {
      const { lastIncludedIndex, data } = snapshot;
      const now = proof(
        at,
        server.id,
        `restores a snapshot that covers entries up to ${lastIncludedIndex}`,
      );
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
  /** By leader, life, term and follower: what was acknowledged, and how often it was sent since. */
  readonly #acked = new Map<string, { index: Index; at: Millis; again: number }>();

  // ---- On the disk: no-gap-on-disk, snapshot-forward, snapshot-applied ----

  checkSaved({ server, at, before }: DurableSave): void {
    const { id, disk } = server;
    const { snapshot, log } = disk;
    const covered = snapshot?.lastIncludedIndex ?? 0;
    const now = proof(
      at,
      id,
      () =>
        `on its disk ${snapshot ? `the snapshot ends at ${covered}` : 'is no snapshot'}, and the ` +
        `log begins after ` +
        `${log.lastIncludedIndex}`,
    );
    if (log.lastIncludedIndex > covered) {
      const text =
        `The log on the disk of ${id} begins after entry ${log.lastIncludedIndex}, but ` +
        (snapshot
          ? `its snapshot covers only entries up to ${covered}. `
          : 'there is no snapshot. ') +
        `If ${id} crashed now, it would lose the entries in between.`;
      this.report('no-gap-on-disk', id, text, [now]);
    }
    const earlier = before.snapshot?.lastIncludedIndex ?? 0;
    if (covered < earlier) {
      const text =
        `On the disk of ${id}, a snapshot that covers entries up to ${covered} replaces one that ` +
        `covers entries up to ${earlier}. ` +
        (server.installedSnapshots.has(covered)
          ? 'A leader had sent it. How does your InstallSnapshot handler recognize an old one?'
          : 'The service has handed it over late. How does your `snapshot` recognize an old one?');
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

  /** A snapshot that a leader of an older term sent takes no effect. */
  checkNotStale(
    { id, staleSnapshots, installedSnapshots, knownTerm }: ServerState,
    index: Index,
    now: Evidence,
  ): void {
    if (!staleSnapshots.has(index) || installedSnapshots.has(index)) return;
    const text =
      `${id} accepts a snapshot that covers entries up to ${index} from a leader of an older ` +
      `term, although it knew term ${knownTerm}.`;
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
      `The ${place} of ${id} has lastIncludedIndex ${index} and lastIncludedTerm ${term}, but ` +
      `entry ${index} has term ${is}.${question}`;
    const proofs = first
      ? [cite(first.event, `${position({ index, term: is })} is ${first.how} first`)]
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
      (installedSnapshots.has(index) ? COPY_QUESTION : '');
    this.report('snapshot-content', id, text, [now]);
  }

  // ---- A leader sends one: snapshot-when-needed, snapshot-once ----

  #checkNeeded({ from, to, args }: InstallRequest, now: Evidence): void {
    const { view } = this.facts.server(to);
    if (!view.holds({ index: args.lastIncludedIndex, term: args.lastIncludedTerm })) return;
    const text =
      `${from} sends ${to} a snapshot that ends at ${describeSnapshotEnd(args)}, but ${to} ` +
      `has all entries that the snapshot covers: on its disk is ${describeLogEnd(view)}.`;
    this.report('snapshot-when-needed', from, text, [now]);
  }

  checkSent(request: InstallRequest, server: ServerState): void {
    const { lastIncludedIndex: index, lastIncludedTerm, data, term } = request.args;
    const now = proof(request.at, server.id, `${describeRequest(request)}, to ${request.to}`);
    if (index > (server.disk.snapshot?.lastIncludedIndex ?? 0))
      this.#checkApplied(server, index, now);
    this.#checkTerm(server, index, lastIncludedTerm, now, {
      place: 'InstallSnapshot',
      question: ' From where does your leader take the lastIncludedTerm that it sends?',
    });
    this.checkContent(server, index, data, now);
    this.#checkNeeded(request, now);
    const acked = this.#acked.get(followerKey(server, term, request.to));
    if (!acked || index > acked.index) return;
    if (++acked.again < MAX_RESENDS) return;
    const text =
      `${request.to} has acknowledged the snapshot that covers entries up to ${acked.index}, but ` +
      `${server.id} has sent it ${acked.again} more times since then.`;
    const first = proof(acked.at, server.id, `learns that ${request.to} has the snapshot`);
    this.report('snapshot-once', server.id, text, [first, now]);
  }

  recordAcknowledgement({ server, from, request, reply, at }: DeliveredReply): void {
    const { method, args } = request;
    if (method !== 'InstallSnapshot' || reply.term !== args.term) return;
    const key = followerKey(server, args.term, from);
    const index = args.lastIncludedIndex;
    if (index > (this.#acked.get(key)?.index ?? 0)) this.#acked.set(key, { index, at, again: 0 });
  }

  // ---- apply-committed, where a snapshot says what is committed ----

  /** "Discard the entire log" (Figure 13, 7), unless it has the snapshot's last entry. */
  appliesOwn({ id, view, pending }: ServerState, index: Index, at: Millis): void {
    const own = view.entryAt(index);
    const committed = this.facts.committed.at(index);
    if (!own || !committed || committed.term === own.term) return;
    const given = [...pending.values()].find(
      ({ request: { method, args }, isStale }) =>
        method === 'InstallSnapshot' && !isStale && args.lastIncludedIndex >= index,
    );
    if (!given) return;
    const text =
      `${id} applies entry ${position({ index, term: own.term })} of its own log. But it has ` +
      'received a snapshot whose last entry is not in that log, so it must discard the log.';
    const came = proof(
      given.at,
      id,
      `${describeRequest(given.request)}, arrives from ${given.request.from}`,
    );
    this.report('apply-committed', id, text, [came, proof(at, id, `applies ${index}`)]);
  }

  // ---- install-durable ----

  checkAnswer({ server, delivery, reply, at }: SentReply, request: InstallRequest): void {
    const { id, view } = server;
    const { term, lastIncludedIndex: index } = request.args;
    if (reply.term !== term || delivery.isStale) return;
    if (view.holds({ index, term: request.args.lastIncludedTerm })) return;
    const text =
      `${id} acknowledges the snapshot that ends at ${describeSnapshotEnd(request.args)}, but on ` +
      `its disk is ${describeLogEnd(view)}, after a snapshot that ends at ${view.base.index}.`;
    const came = proof(
      delivery.at,
      id,
      `${describeRequest(request)}, arrives from ${request.from}`,
    );
    this.report('install-durable', id, text, [came, proof(at, id, 'answers')]);
  }
}
