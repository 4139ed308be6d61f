import type { DatagramName, MatchDatagram, Millis, Script, ScriptStep } from '#harness';

/** The names of a run's datagrams, keyed by link and send time. */
export type SentDatagrams = ReadonlyMap<string, readonly DatagramName[]>;

const stemOf = (name: DatagramName): string => name.slice(0, name.lastIndexOf(' '));
const countOf = (name: DatagramName): number => Number(name.slice(name.lastIndexOf(' ') + 1));

/** Matches a step's reference to a datagram event, like `deliver c1>bank request m4 2 #1`. */
const DATAGRAM_EVENT = /^(\S+ )(\S+>\S+ .* \d+)( #\d+)?$/s;

/**
 * Matches the datagrams of a run with those of the previous run by link and send time. A datagram's
 * name consists of its contents and a counter. Removing an earlier call can change both (for
 * example, the index in an AppendEntries), so later faults would hit the wrong datagrams. But
 * events that don't depend on that call still happen at the same microsecond.
 */
export class DatagramMatcher {
  /** The datagrams sent in this run, under their new names. */
  readonly sent = new Map<string, DatagramName[]>();
  readonly #before: SentDatagrams;
  /** Maps each name in the script to the name in this run. */
  readonly #names = new Map<DatagramName, DatagramName>();
  readonly #lastCounts = new Map<string, number>();

  constructor(before: SentDatagrams) {
    this.#before = before;
  }

  readonly match: MatchDatagram = (name: DatagramName, at: Millis) => {
    const moment = `${name.slice(0, name.indexOf(' '))} ${at}`;
    const together = this.sent.get(moment);
    if (together) together.push(name);
    else this.sent.set(moment, [name]);
    const stem = stemOf(name);
    const free = this.#before.get(moment)?.filter((one) => !this.#names.has(one)) ?? [];
    const known = free.find((one) => stemOf(one) === stem) ?? free[0] ?? this.#nextName(stem);
    this.#names.set(known, name);
    this.#lastCounts.set(stemOf(known), countOf(known));
    return known;
  };

  /** A datagram with no match gets the next unused counter for its contents. */
  #nextName(stem: string): DatagramName {
    let count = (this.#lastCounts.get(stem) ?? 0) + 1;
    while (this.#names.has(`${stem} ${count}`)) count++;
    return `${stem} ${count}`;
  }

  /** Rewrites a script with this run's names, so that it reproduces the run without a matcher. */
  rename(script: Script): Script {
    const fates = script.fates.flatMap(([known, fate]) => {
      const name = this.#names.get(known);
      return name === undefined ? [] : [[name, fate] as const];
    });
    return { ...script, fates, steps: script.steps.flatMap((step) => this.#renameStep(step)) };
  }

  /** Drops a step that refers to a datagram that was never sent, since the step had no effect. */
  #renameStep(step: ScriptStep): ScriptStep[] {
    let { action } = step;
    if (action.do === 'release') {
      const datagram = this.#names.get(action.datagram);
      if (datagram === undefined) return [];
      action = { ...action, datagram };
    }
    const [, type, known, nth = ''] = DATAGRAM_EVENT.exec(step.on ?? '') ?? [];
    if (known === undefined) return [{ ...step, action }];
    const name = this.#names.get(known);
    return name === undefined ? [] : [{ at: step.at, on: `${type}${name}${nth}`, action }];
  }
}
