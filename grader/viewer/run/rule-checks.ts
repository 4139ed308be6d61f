import type { Plain, TraceEvent } from '#harness';
import type { TimelineEvent } from '../../../labs/harness/timeline/history.ts';
import type { LabView } from '../lab-view.ts';
import { NONE } from './event-links.ts';
import { findLastUpTo } from './find-last.ts';
import { findViolation } from './proof.ts';

/** A wildcard subject for rules that `LabView.checks` doesn't list. */
const EVERYTHING = '';

const toName = (field: Plain | undefined): string => (typeof field === 'string' ? field : '?');

/**
 * Returns an event's key in `LabView.checks`: the message name for a send (such as `AppendEntries`
 * or `AppendEntries reply`), the probe name for a probe, and otherwise the event type.
 */
export function nameSubject(event: TraceEvent): string {
  if (event.type === 'probe') return event.name;
  if (event.type !== 'send') return event.type;
  const { kind, method } = (event.message ?? {}) as { readonly [field: string]: Plain };
  if (kind === 'rpc-reply') return `${toName(method)} reply`;
  return typeof method === 'string' && kind === 'rpc' ? method : toName(kind);
}

/** A rule's status at one point in a run. */
export type RuleState = {
  readonly id: string;
  /** The index of the last event that the rule checked, or NONE if there hasn't been one. */
  readonly checked: number;
  readonly isBroken: boolean;
};

/** Looks up when each rule was last checked during a run. */
export class RuleChecks {
  readonly #moments = new Map<string, number[]>();
  readonly #subjects = new Map<string, string[]>();
  readonly #brokenRule: string | undefined;
  readonly #brokenAt: number;

  constructor(moments: readonly TimelineEvent[], { checks = {} }: LabView) {
    for (const [subject, rules] of Object.entries(checks))
      for (const rule of rules)
        this.#subjects.set(rule, [...(this.#subjects.get(rule) ?? []), subject]);
    for (const [i, { event }] of moments.entries()) this.#add(nameSubject(event), i);
    this.#brokenRule = findViolation(moments)?.rule;
    this.#brokenAt = moments.findLastIndex(({ event }) => event.type === 'violation');
  }

  #add(subject: string, moment: number): void {
    const known = this.#moments.get(subject);
    if (known) known.push(moment);
    else this.#moments.set(subject, [moment]);
  }

  stateAt(id: string, moment: number): RuleState {
    const subjects = this.#subjects.get(id) ?? [EVERYTHING];
    const isBroken = this.#brokenRule === id && moment >= this.#brokenAt;
    const last = subjects.map((subject) => {
      if (subject === EVERYTHING) return moment;
      const all = this.#moments.get(subject) ?? [];
      return all[findLastUpTo(all, moment, (one) => one)] ?? NONE;
    });
    return { id, checked: isBroken ? moment : Math.max(...last), isBroken };
  }
}
