/** Builds a job's trace for testing the rules: two files, two reduce tasks and two workers. */
import type { DropReason, Millis, NodeId } from '#harness';
import { HandWrittenRun } from '../../../tests/support/kit/hand-written-run.ts';
import type { Rule } from '../../../kit/monitor.ts';
import { lab2Rules } from './index.ts';

/** "the" belongs to out-0 and has a value from each file; "cat" belongs to out-1. */
const INPUTS = { a: 'the cat the', b: 'the' };

export class HandWrittenJob extends HandWrittenRun {
  #runs = 0;

  constructor(inputs: { readonly [name: string]: string } = INPUTS, options = {}) {
    super(lab2Rules.monitors, options);
    const app = 'wordCount';
    this.start('files').probe('files', 'job', { app, inputs, reducers: 2 });
    for (const worker of ['w1', 'w2']) this.start(worker);
    this.start('coordinator').probe('coordinator', 'workers', ['w1', 'w2']);
    this.emit({
      type: 'invoke',
      node: 'coordinator',
      life: 1,
      call: 0,
      method: 'finished',
      args: [],
    });
  }

  /** The violated rules in the order in which they were reported, excluding opt-in rules. */
  get brokenRules(): readonly string[] {
    return this.#select((rule) => !rule?.onRequest);
  }

  /** The violated opt-in rules, which a scenario enables with `extraRules`. */
  get brokenRequestedRules(): readonly string[] {
    return this.#select((rule) => rule?.onRequest === true);
  }

  #select(isWanted: (rule: Rule | undefined) => boolean): readonly string[] {
    const ids = new Set(this.violations.map(({ rule }) => rule));
    return [...ids].filter((id) => isWanted(lab2Rules.rules.find((rule) => rule.id === id)));
  }

  beginMap(node: NodeId, input: keyof typeof INPUTS, length = INPUTS[input].length): number {
    const run = ++this.#runs;
    this.probe(node, 'map', { run, input, length });
    return run;
  }

  map(node: NodeId, input: keyof typeof INPUTS, length?: number): this {
    const run = this.beginMap(node, input, length);
    return this.probe(node, 'mapped', { run, input });
  }

  reduce(node: NodeId, key: string, count: number): this {
    return this.probe(node, 'reduce', { key, count }).probe(node, 'reduced', { key, count });
  }

  /** A worker sends the first half of a write to its temporary file. */
  beginWrite(by: NodeId, text: string): this {
    const args = { name: `tmp-${by}`, text, isLast: false };
    this.emitSend(by, 'files', { kind: 'rpc', method: 'WriteFile', args }, false);
    return this;
  }

  /** A worker's message is lost, by default to a partition. */
  lose(from: NodeId, to: NodeId, why: DropReason = 'cut'): this {
    const { id } = this.emitSend(from, to, 'fetch', false);
    return this.emit({ type: 'drop', id, from, to, why });
  }

  /** A complete file is renamed to its final name. */
  commit(by: NodeId, name: string, text: string, writers: readonly NodeId[] = []): this {
    const change = { name, text, writers, by, how: 'rename', from: `tmp-${by}` };
    return this.probe('files', 'output', change);
  }

  /** A worker writes the first half of a file directly under its final name. */
  write(by: NodeId, name: string, text: string): this {
    return this.writeWhole(by, name, text, [by]);
  }

  /** A worker finishes writing a file directly under its final name. */
  writeWhole(by: NodeId, name: string, text: string, writers: readonly NodeId[] = []): this {
    const change = { name, text, writers, by, how: 'write', from: null };
    return this.probe('files', 'output', change);
  }

  returnFinished(): this {
    const value = null;
    return this.emit({
      type: 'return',
      node: 'coordinator',
      life: 1,
      call: 0,
      method: 'finished',
      value,
    });
  }

  waitUntil(time: Millis): readonly string[] {
    this.at(time);
    return this.brokenRules;
  }
}
