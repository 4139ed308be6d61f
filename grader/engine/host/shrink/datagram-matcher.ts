import type { DatagramName, MatchDatagram, Millis, Script, ScriptStep } from '#harness';

/** The names of a run's datagrams, keyed by link and send time. */
export type SentDatagrams = ReadonlyMap<string, readonly DatagramName[]>;

/** A name such as `c1>bank request m4 2` is a stem (link and contents) and a counter. */
const stemOf = (name: DatagramName): string => name.slice(0, name.lastIndexOf(' '));
const countOf = (name: DatagramName): number => Number(name.slice(name.lastIndexOf(' ') + 1));

/** Matches a step's reference to a datagram event, like `deliver c1>bank request m4 2 #1`. */
const DATAGRAM_EVENT = /^(\S+ )(\S+>\S+ .* \d+)( #\d+)?$/s;

/**
 * Pairs each datagram with its counterpart in the previous run, for shrinking a *script* (a
 * recorded run). Faults in the script refer to datagrams by name, but removing a call can change
 * later names (for example, the index in an AppendEntries). We therefore match by link and send
 * time, since events that don't depend on the removed call happen at the same microsecond.
 */
export class DatagramMatcher {
  /** The datagrams sent in this run, under their new names. */
  readonly sent = new Map<string, DatagramName[]>();
  readonly #previous: SentDatagrams;
  /** Maps each name in the script to the name in this run. */
  readonly #newNames = new Map<DatagramName, DatagramName>();
  readonly #lastCounts = new Map<string, number>();

  constructor(previous: SentDatagrams) {
    this.#previous = previous;
  }

  readonly match: MatchDatagram = (name: DatagramName, at: Millis) => {
    const timeKey = `${name.slice(0, name.indexOf(' '))} ${at}`;
    const sameTime = this.sent.get(timeKey);
    if (sameTime) sameTime.push(name);
    else this.sent.set(timeKey, [name]);
    const stem = stemOf(name);
    const unmatched = this.#previous.get(timeKey)?.filter((old) => !this.#newNames.has(old)) ?? [];
    const oldName =
      unmatched.find((old) => stemOf(old) === stem) ?? unmatched[0] ?? this.#nextName(stem);
    this.#newNames.set(oldName, name);
    this.#lastCounts.set(stemOf(oldName), countOf(oldName));
    return oldName;
  };

  /** A datagram with no match gets the next unused counter for its contents. */
  #nextName(stem: string): DatagramName {
    let count = (this.#lastCounts.get(stem) ?? 0) + 1;
    while (this.#newNames.has(`${stem} ${count}`)) count++;
    return `${stem} ${count}`;
  }

  /** Rewrites a script with this run's names, so that it reproduces the run without a matcher. */
  renameDatagrams(script: Script): Script {
    const fates = script.fates.flatMap(([oldName, fate]) => {
      const name = this.#newNames.get(oldName);
      return name === undefined ? [] : [[name, fate] as const];
    });
    return { ...script, fates, steps: script.steps.flatMap((step) => this.#renameStep(step)) };
  }

  /** Drops a step that refers to a datagram that was never sent, since the step had no effect. */
  #renameStep(step: ScriptStep): ScriptStep[] {
    let { action } = step;
    if (action.do === 'release') {
      const datagram = this.#newNames.get(action.datagram);
      if (datagram === undefined) return [];
      action = { ...action, datagram };
    }
    const [, type, oldName, nth = ''] = DATAGRAM_EVENT.exec(step.on ?? '') ?? [];
    if (oldName === undefined) return [{ ...step, action }];
    const name = this.#newNames.get(oldName);
    return name === undefined ? [] : [{ at: step.at, on: `${type}${name}${nth}`, action }];
  }
}
