/** What an output file holds, each time it changes. */
import type { Millis } from '#harness';
import type { Key } from '../../../../labs/lab2-mapreduce/types.ts';
import { proof } from '../../../kit/values.ts';
import { RulesWithFacts } from '../../../kit/rules.ts';
import type { OutputChange } from '../story/file-store.ts';
import { quote, type JobFacts } from './job-facts.ts';
import { describeChangedKey, findWhyMissing } from './missing-pairs.ts';
import { correctForm, isFormForgiven, type Line } from './output-form.ts';
import type { RuleContext } from './rule-texts.ts';
import type { RunFacts, RunWatcher } from './run-facts.ts';

const RULES = [
  'output-is-whole',
  'key-in-its-partition',
  'one-line-per-key',
  'sorted-by-key',
  'no-pair-twice',
  'no-pair-lost',
  'same-as-sequential',
  'runs-the-job',
] as const;
type Context = RuleContext<typeof RULES>;

export const outputRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  return {
    onOutput(change, at) {
      const report: Context['report'] = (rule, node, text, ...rest) =>
        context.report(rule, node, text + describeSharedFile(change, facts), ...rest);
      new OutputRules({ ...context, report }, facts).check(change, at);
    },
  };
}

/** If another task has written over a temporary file, any rule about its lines may break. */
function describeSharedFile({ name, from, text }: OutputChange, facts: RunFacts): string {
  const begun = facts.beginnings.get(from ?? '') ?? [];
  const findHalf = (whole: string): string => whole.slice(0, Math.ceil(whole.length / 2));
  const isLeft = (whole: string): boolean =>
    whole === ''
      ? text === ''
      : text.startsWith(findHalf(whole)) || text.endsWith(whole.slice(findHalf(whole).length));
  const written = [...(facts.job?.output ?? [])].filter(([, one]) => begun.includes(findHalf(one)));
  const own = written.find(([file]) => file === name);
  const other = written.find(([, one]) => own && findHalf(one) !== findHalf(own[1]) && isLeft(one));
  if (!other) return '';
  return (
    ` The lines of both ${name} and ${other[0]} were written into ${from}. ` +
    'Can two of your tasks choose the same temporary name?'
  );
}

class OutputRules extends RulesWithFacts<Context, RunFacts> {
  check(change: OutputChange, at: Millis): void {
    const { job } = this.facts;
    const expected = job?.output.get(change.name);
    if (!job || expected === undefined) return;
    if (change.text === expected) return this.#checkOrigin(change, at, job);
    if (change.writers.length > 0) return this.#reportPartial(change, at, expected);
    // Also of a file that was written directly: before step A3 that is legal, wrong lines are not.
    this.#checkLines(change, at, job);
  }

  // ---- output-is-whole ----

  #reportPartial(
    { name, text, by, how, from, writers }: OutputChange,
    at: Millis,
    expected: string,
  ): void {
    const size = `${text.length} of ${expected.length} characters`;
    const [writer = by] = writers;
    const other = writer === by ? 'an earlier write of its own' : writer;
    const renamed = `${by} renamed ${from} to ${name} before ${other} had written all of it.`;
    const before = this.facts.outputs.get(name);
    const wrote =
      before?.how === 'rename'
        ? `${by} still writes into ${before.from}, which ${before.by} has renamed to ${name}.`
        : `${by} writes directly into ${name}.`;
    const why = how === 'write' ? wrote : renamed;
    const earlier =
      before && before.at < at
        ? [proof(before.at, before.by, `${before.how}s ${before.from ?? name}, now ${name}`)]
        : [];
    this.report('output-is-whole', by, `${why} A reader of ${name} now finds ${size}.`, [
      ...earlier,
      ...(how === 'rename' ? [proof(at, writer, `has written only part of ${from}`)] : []),
      proof(at, by, `${how === 'write' ? 'writes into' : `renames ${from} to`} ${name}: ${size}`),
    ]);
  }

  // ---- The lines ----

  #checkLines(change: OutputChange, at: Millis, job: JobFacts): void {
    const correct = job.linesOf(change.name);
    const lines = isFormForgiven(this.context)
      ? correctForm(change.text, correct)
      : change.text.split('\n').filter((text) => text !== '');
    const right = new Map(correct.map(({ key, text }) => [text, key]));
    const parsed = lines.map((text) => ({ text, key: right.get(text) ?? job.keyOf(text) ?? text }));
    if (this.#checkChangedKeys(change, parsed, at, job)) return;
    const extra = parsed.find(({ key }) => !job.keys.has(key));
    if (extra) return this.#reportExtraLine(change, extra, at);
    this.#checkPartition(change, parsed, at, job);
    const keys = new Set<Key>();
    for (const { key } of parsed) {
      if (keys.has(key)) this.#reportTwoLines(change, key, parsed, at);
      keys.add(key);
    }
    this.#checkOrder(change, parsed, at);
    this.#checkValues(change, parsed, at, job);
  }

  /** A key that changed on its way to `reduce` also looks lost, doubled or out of order. */
  #checkChangedKeys(change: OutputChange, lines: readonly Line[], at: Millis, job: JobFacts) {
    const text = describeChangedKey(change, new Set(lines.map(({ key }) => key)), this.facts, job);
    if (text !== undefined)
      this.report('same-as-sequential', change.by, text, [
        proof(at, change.by, `${change.name} is committed`),
      ]);
    return text !== undefined;
  }

  #checkPartition({ name, by }: OutputChange, lines: readonly Line[], at: Millis, job: JobFacts) {
    const partition = Number(name.slice('out-'.length));
    for (const { key, text } of lines) {
      const right = job.keys.get(key)?.partition;
      if (right === undefined || right === partition) continue;
      const said = `partition(${quote(key)}) is ${right}`;
      this.report(
        'key-in-its-partition',
        by,
        `${name} has the key ${quote(key)}, but ${said}: its line belongs in out-${right}.`,
        [proof(at, by, `${name} is committed with the line ${quote(text)}; ${said}`)],
      );
    }
  }

  #reportTwoLines({ name, by }: OutputChange, key: Key, lines: readonly Line[], at: Millis): void {
    const own = lines.filter((line) => line.key === key).map(({ text }) => `${quote(text)}`);
    const said = `${name} has ${own.length} lines for the key ${quote(key)}: ${own.join(', ')}`;
    this.report('one-line-per-key', by, `${said}.`, [proof(at, by, said)]);
  }

  #checkOrder({ name, by }: OutputChange, lines: readonly Line[], at: Millis): void {
    const wrong = lines.findIndex(({ key }, i) => i > 0 && key < (lines[i - 1]?.key ?? ''));
    if (wrong < 0) return;
    const [before, after] = [lines[wrong - 1]?.key, lines[wrong]?.key];
    const said = `${quote(after)} comes after ${quote(before)}`;
    this.report('sorted-by-key', by, `In ${name}, ${said}.`, [
      proof(at, by, `${name} is committed, and ${said}`),
    ]);
  }

  #checkValues(change: OutputChange, lines: readonly Line[], at: Millis, job: JobFacts): void {
    const texts = new Map(lines.map(({ key, text }) => [key, text]));
    const { reductions } = this.facts.world.node(change.by);
    const expected = job.linesOf(change.name);
    const wrong = expected.filter(({ key, text }) => texts.get(key) !== text);
    if (wrong.length === 0) {
      if (!isFormForgiven(this.context)) this.#checkEmptyLines(change, expected.length, at);
      return this.#checkOrigin(change, at, job);
    }
    for (const { text: line, key } of wrong) {
      const text = texts.get(key);
      const count = reductions.get(key)?.count ?? 0;
      const needed = job.keys.get(key)?.inputs.length ?? 0;
      const found = text === undefined ? 'no line for it' : `${quote(text)}`;
      const right = `It should be ${quote(line)}; ${change.name} has ${found}.`;
      if (text !== undefined && count > needed)
        this.#reportTwice(change, key, { count, needed }, right, at);
      else if (text === undefined || count < needed)
        this.#reportLost(change, key, { count, needed }, right, at, job);
      else
        this.report(
          'same-as-sequential',
          change.by,
          `The line for ${quote(key)} is wrong, although ${change.by} reduced all its values. ` +
            right,
          [proof(at, change.by, `${change.name} is committed with ${found}`)],
        );
      return;
    }
  }

  /** The last line may end with a line break or without one. */
  #checkEmptyLines({ name, text, by }: OutputChange, keyCount: number, at: Millis): void {
    const lines = text.split('\n').slice(0, -1);
    if (!lines.includes('')) return;
    const said = `line ${lines.indexOf('') + 1} is empty`;
    const form =
      keyCount === 0
        ? `No key belongs in this file, so its text should be "", but it is ${quote(text)}.`
        : 'An output file has one line for each key, and no other line.';
    this.report('same-as-sequential', by, `In ${name}, ${said}. ${form}`, [
      proof(at, by, `${name} is committed, and ${said}`),
    ]);
  }

  #reportExtraLine({ name, by }: OutputChange, { text }: Line, at: Millis): void {
    const said = `${name} has the line ${quote(text)}`;
    const form =
      'Each line is a key that a map task emits, one space, and the result for that key.';
    this.report('same-as-sequential', by, `${said}. ${form}`, [proof(at, by, said)]);
  }

  #reportTwice(
    { name, by }: OutputChange,
    key: Key,
    { count, needed }: { count: number; needed: number },
    right: string,
    at: Millis,
  ): void {
    const reduced = this.facts.world.node(by).reductions.get(key)?.at ?? at;
    this.report(
      'no-pair-twice',
      by,
      `Map tasks emit ${needed} values for ${quote(key)}, but ${by} reduced ${count}. ${right}`,
      [
        proof(
          reduced,
          by,
          `${quote(key)} is reduced with ${count} values, ${count - needed} too many`,
        ),
        proof(at, by, `${name} is committed`),
      ],
    );
  }

  #reportLost(
    { name, by }: OutputChange,
    key: Key,
    { count, needed }: { count: number; needed: number },
    right: string,
    at: Millis,
    job: JobFacts,
  ): void {
    const reducedAt = this.facts.world.node(by).reductions.get(key)?.at ?? at;
    const cause = findWhyMissing(this.facts, job.keys.get(key)?.inputs ?? [], reducedAt, by);
    const reduced =
      count === 0
        ? `${quote(key)} is not reduced`
        : `${quote(key)} is reduced with ${count} of ${needed}`;
    this.report(
      'no-pair-lost',
      by,
      `Map tasks emit ${needed} value${needed === 1 ? '' : 's'} for ${quote(key)}, but ${by} ` +
        `reduced ${count}. ${cause.text}${right}`,
      [
        ...cause.proof,
        proof(reducedAt, by, count === 0 ? reduced : `${reduced} values`),
        proof(at, by, `${name} is committed`),
      ],
    );
  }

  // ---- runs-the-job ----

  /**
   * The text is correct, but was not computed with `map` and `reduce`. That would take no time in
   * the simulator.
   */
  #checkOrigin({ name, by }: OutputChange, at: Millis, job: JobFacts): void {
    const reductions = this.facts.workers.map((id) => this.facts.world.node(id).reductions);
    const whole = this.facts.mapAttempts.filter((one) => one.isWhole && one.endedAt !== undefined);
    const mapped = new Set(whole.map(({ input }) => input));
    for (const { key, text: line } of job.linesOf(name)) {
      const inputs = job.keys.get(key)?.inputs ?? [];
      const isReduced = reductions.some((all) => (all.get(key)?.count ?? 0) >= inputs.length);
      const unmapped = inputs.find((input) => !mapped.has(input));
      if (isReduced && unmapped === undefined) continue;
      const what =
        unmapped === undefined
          ? `\`reduce\` was never given all values of ${quote(key)}`
          : `\`map\` was never run on all of ${unmapped}`;
      const mistake = `${name} has the line ${quote(line)}, but ${what}.`;
      const now = proof(at, by, `${name} is committed; ${what}`);
      return this.report('runs-the-job', by, mistake, [now]);
    }
  }
}
