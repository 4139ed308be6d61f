/** Checks that each newly saved entry was created by a leader and is at the right index (§5.3). */
import type { Evidence } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { Index } from '../../../../../labs/lab3-raft/types.ts';
import { citeArrival } from '../cite-events.ts';
import { explainIfAlike } from '../../../../kit/differences.ts';
import { cite, toText } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import { isSameEntry } from '../facts/server-disk.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import { formatPosition as position, describeLogEnd } from '../texts/descriptions.ts';
import {
  describeOtherPlace,
  describeOwnTrimming,
  INSTALL_QUESTION,
} from '../progress/explain-cause.ts';
import { previousPosition } from './log-rules.ts';
import type { DeliveredRequest } from '../facts/requests.ts';
import type { DurableSave, RunWatcher } from '../facts/run-watcher.ts';

const RULES = ['entry-origin', 'log-matching', 'consistency-check', 'refuses-old-terms'] as const;
type Context = RuleContext<typeof RULES>;

export const newEntryRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new NewEntryRules(context, facts);
  return {
    onSaveDurable: (saved) => {
      if (saved.firstNew !== undefined) rules.checkNewEntries(saved, saved.firstNew);
      const { index } = saved.server.view.base;
      if (index > saved.before.view.base.index && saved.firstNew !== index + 1)
        rules.checkRetainedEntries(saved);
    },
  };
}

class NewEntryRules extends RulesWithFacts<Context, RunFacts> {
  checkNewEntries(saved: DurableSave, fresh: Index): void {
    const { server, event } = saved;
    const { id, view } = server;
    this.#checkPosition(saved, fresh);
    for (let index = fresh; index <= view.lastIndex; index++) {
      const entry = view.entryAt(index);
      if (!entry) return;
      const verdict = this.facts.entryTree.compare(index, entry, view.termAt(index - 1));
      if (verdict === 'known') continue;
      const here = { index, term: entry.term };
      const now = cite(event, () => `saves entry ${position(here)}`);
      if (verdict === 'new') {
        const made = server.termsLedInThisLife.has(entry.term) || server.campaigns.has(entry.term);
        if (made || this.facts.serverNames.length === 1) continue;
        if (this.#reportIfShifted(saved, index, now)) return;
        const text = `${id} saves entry ${position(here)}, but no leader created that entry.`;
        this.report('entry-origin', id, text, [now]);
      } else this.#reportMismatch(saved, here, verdict, now);
      return this.#reportStale(saved, fresh);
    }
  }

  /** Checks that the first entry kept after a snapshot follows the snapshot's last entry. */
  checkRetainedEntries(saved: DurableSave): void {
    const { server, event } = saved;
    const { view } = server;
    const index = view.base.index + 1;
    const entry = view.entryAt(index);
    if (!entry) return;
    const verdict = this.facts.entryTree.compare(index, entry, view.base.term);
    const now = cite(
      event,
      () => `has saved a snapshot up to ${position(view.base)} and ${describeLogEnd(view)}`,
    );
    if (verdict !== 'known') this.#reportMismatch(saved, { index, term: entry.term }, verdict, now);
  }

  /** Reports a violation and returns true if the save shifted this entry by one index. */
  #reportIfShifted({ server, before }: DurableSave, index: Index, now: Evidence): boolean {
    const { id, view } = server;
    const entry = view.entryAt(index);
    const was = [index - 1, index + 1].find((one) => isSameEntry(before.view.entryAt(one), entry));
    if (was === undefined || !entry) return false;
    const text =
      `An entry in ${id}'s saved log moved from index ${was} to ${index}.` +
      describeOwnTrimming(server, before.view);
    this.report('log-matching', id, text, [now]);
    return true;
  }

  /** Picks a hint according to what changed the log: trimming, InstallSnapshot or AppendEntries. */
  #describeCause({ server, before }: DurableSave, index: Index, verdict: string): string {
    const moved = describeOtherPlace(server, before.view, index);
    const trimming = describeOwnTrimming(server, before.view);
    if (moved || trimming) return moved + trimming;
    if (server.view.base.index > before.view.base.index) return INSTALL_QUESTION;
    return verdict === 'other-command'
      ? ''
      : ' How does your follower detect a conflict, and which entries does it remove?';
  }

  #reportMismatch(
    saved: DurableSave,
    here: { index: Index; term: number },
    verdict: string,
    now: Evidence,
  ): void {
    const { id, view } = saved.server;
    const known = this.facts.entryTree.find(here);
    if (!known) return;
    const { command = null } = view.entryAt(here.index) ?? {};
    const what =
      verdict === 'other-command'
        ? `is ${toText(command)}, but ${known.event.node} ${known.how} ` +
          `${toText(known.command)} there`
        : `follows an entry of term ${view.termAt(here.index - 1)}, but when ${known.event.node} ` +
          `${known.how} this entry, the previous one had term ${known.previous}`;
    const text =
      `On ${id}'s disk, entry ${position(here)} ${what}.` +
      (verdict === 'other-command' ? explainIfAlike('command', known.command, command) : '') +
      this.#describeCause(saved, here.index, verdict);
    const first = cite(known.event, `entry ${position(here)} is first ${known.how}`);
    this.report('log-matching', id, text, [first, now]);
  }

  /** Checks that a new entry has the same index and predecessor as when its leader sent it. */
  #checkPosition({ server, event, before }: DurableSave, fresh: Index): void {
    const { id, view } = server;
    const entry = view.entryAt(fresh);
    let wrong: DeliveredRequest | undefined;
    for (const delivery of server.pending.values()) {
      const { request } = delivery;
      if (request.method !== 'AppendEntries') continue;
      const i = request.args.entries.findIndex((one) => isSameEntry(one, entry));
      if (i < 0) continue;
      const first = request.args.prevLogIndex + 1;
      const behind = previousPosition(request);
      const right = first + i === fresh && (i > 0 || view.holds(behind) || behind.index === 0);
      if (right) return;
      if (!before.view.holds(behind)) wrong = delivery;
    }
    if (!wrong || wrong.request.method !== 'AppendEntries') return;
    const text =
      `${id} accepts entries that belong after ${position(previousPosition(wrong.request))}, but ` +
      `doesn't have that entry. It stored the first one at index ${fresh}.`;
    const now = cite(event, `saves ${describeLogEnd(view)}`);
    this.report('consistency-check', id, text, [citeArrival(wrong), now]);
  }

  /** Also reports refuses-old-terms if the bad entry came from a stale request. */
  #reportStale({ server, event }: DurableSave, fresh: Index): void {
    const { id, view } = server;
    const entry = view.entryAt(fresh);
    const stale = [...server.pending.values()].find(
      (one) =>
        one.isStale &&
        one.request.method === 'AppendEntries' &&
        one.request.args.entries.some((other) => isSameEntry(other, entry)),
    );
    if (!stale) return;
    const text =
      `${id} accepts entries from a leader of term ${stale.request.args.term}, although ${id} ` +
      `had already reached term ${stale.knownTerm}.`;
    const now = cite(event, `saves ${describeLogEnd(view)}`);
    this.report('refuses-old-terms', id, text, [citeArrival(stale), now]);
  }
}
