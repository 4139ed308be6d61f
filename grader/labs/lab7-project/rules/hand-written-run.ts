/** Builds traces of calls for the rule tests. Messages are omitted: no verdict depends on them. */
import { describe, expect, test } from 'vitest';
import type { NodeId, Plain } from '#harness';
import type { Fault } from '../../../../labs/lab7-project/types.ts';
import { HandWrittenRun } from '../../../tests/support/kit/hand-written-run.ts';
import { CLAIM } from './calls.ts';
import { lab7Rules } from './index.ts';

export class HandWrittenCalls extends HandWrittenRun {
  readonly #open = new Map<NodeId, { readonly call: number; readonly method: string }>();

  constructor() {
    super(lab7Rules.monitors, {});
  }

  /** Starts the first `started` servers of the cluster, each claiming to survive these faults. */
  claim(survives: readonly Fault[], servers = 3, started = servers): this {
    for (let i = 1; i <= started; i++)
      this.start(`n${i}`).probe(`n${i}`, CLAIM, { survives, servers });
    return this;
  }

  ask(node: NodeId, method: string, ...args: Plain[]): this {
    const call = { call: this.next(), method };
    this.#open.set(node, call);
    return this.emit({ type: 'invoke', node, life: this.life(node), ...call, args });
  }

  /** Answers this server's latest call. No time passes, so only the order of events matters. */
  answer(node: NodeId, value: Plain = null): this {
    const call = this.#open.get(node) ?? { call: -1, method: '' };
    return this.emit({ type: 'return', node, life: this.life(node), ...call, value });
  }

  /** Answers with `undefined`, as a call that has timed out might. */
  answerNothing(node: NodeId): this {
    const call = this.#open.get(node) ?? { call: -1, method: '' };
    const result = { value: null, isVoid: true } as const;
    return this.emit({ type: 'return', node, life: this.life(node), ...call, ...result });
  }

  put(node: NodeId, value: string, key = 'x'): this {
    return this.ask(node, 'put', key, value).answer(node);
  }

  get(node: NodeId, found: Plain): this {
    return this.ask(node, 'get', 'x').answer(node, found);
  }

  propose(node: NodeId, value: string, decided: Plain, key = 'x'): this {
    return this.ask(node, 'propose', key, value).answer(node, decided);
  }
}

type Case = readonly [title: string, run: (run: HandWrittenCalls) => HandWrittenCalls];

const listBroken = ([, run]: Case): string[] =>
  run(new HandWrittenCalls()).violations.map(({ rule }) => rule);

/** Tests a rule with runs that violate it, and with legal runs that come close to violating it. */
export function describeRule(rule: string, broken: readonly Case[], legal: readonly Case[]): void {
  describe(`the rule ${rule}`, () => {
    test.each(broken)('is violated if %s', (...one) => expect(listBroken(one)).toEqual([rule]));
    test.each(legal)('holds if %s', (...one) => expect(listBroken(one)).toEqual([]));
  });
}
