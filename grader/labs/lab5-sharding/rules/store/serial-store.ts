/** Checks results against a plain map, as long as no calls overlap. */
import { formatKey, formatValue, valueAfter } from '#kit/lab4';
import type { Key, Operation, Value } from '#lab4';
import type { Evidence } from '../../../../kit/monitor.ts';

type Mismatch = {
  readonly rule: 'tx/fresh-answers' | 'tx/aborted-writes-nothing';
  readonly text: string;
  readonly events: readonly Evidence[];
};
type LastWrite = { readonly value: Value; readonly evidence: Evidence };

/** Unlike the serializability checker, this supports appends, null and repeated values. */
export class SerialStore {
  /** False once two calls have overlapped, or one has ended without an answer. */
  isExact = true;
  #isBusy = false;
  readonly #written = new Map<Key, LastWrite>();
  /** Values that aborted transactions tried to write. A later write to the key clears its entry. */
  readonly #refused = new Map<Key, LastWrite>();

  begin(): void {
    if (this.#isBusy) this.isExact = false;
    this.#isBusy = true;
  }

  end(
    operations: readonly Operation[],
    answers: readonly Value[] | undefined,
    evidence: Evidence,
  ): Mismatch | undefined {
    this.#isBusy = false;
    if (!answers) this.isExact = false;
    if (!answers || !this.isExact) return undefined;
    const held = operations.map(({ key }) => this.#written.get(key)?.value ?? null);
    const place = held.findIndex((value, i) => value !== answers[i]);
    const wrong = operations[place];
    if (wrong) return this.#describe(wrong.key, answers[place] as Value, evidence);
    const isMet = operations.every((one, i) => one.op !== 'cas' || one.expected === held[i]);
    for (const [i, operation] of operations.entries()) {
      if (operation.op === 'get') continue;
      const value = isMet ? valueAfter(held[i] ?? null, operation) : operation.value;
      this.#refused.delete(operation.key);
      (isMet ? this.#written : this.#refused).set(operation.key, { value, evidence });
    }
    return undefined;
  }

  #describe(key: Key, found: Value, evidence: Evidence): Mismatch {
    const [written, refused] = [this.#written.get(key), this.#refused.get(key)];
    const text =
      `${evidence.node} read ${formatKey(key)} = ${formatValue(found)}, but no calls overlapped, ` +
      `and the earlier ones left ${formatValue(written?.value ?? null)} in that key.`;
    if (refused?.value !== found)
      return {
        rule: 'tx/fresh-answers',
        text,
        events: written ? [written.evidence, evidence] : [evidence],
      };
    return {
      rule: 'tx/aborted-writes-nothing',
      text: `${text} The value that was read comes from a transaction in which a cas failed.`,
      events: [refused.evidence, evidence],
    };
  }
}
