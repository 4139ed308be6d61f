/** Builds three-replica traces for the rule tests. The rules don't interpret message contents. */
import { describe, expect, test } from 'vitest';
import type { NodeId, Plain } from '#harness';
import type { Change, Found, Query } from '../../../../labs/lab6-gossip/types.ts';
import { HandWrittenRun } from '../../../tests/support/kit/hand-written-run.ts';
import { PRE_READ, toQuery } from './calls.ts';
import type { GossipCosts } from './cost-meter.ts';
import { lab6Rules } from './index.ts';

export const add = (value: string, key = 'cart'): Change => ({ kind: 'add', key, value });
export const remove = (value: string): Change => ({ kind: 'remove', key: 'cart', value });
export const put = (value: string): Change => ({ kind: 'put', key: 'register', value });
export const increment = (by: number): Change => ({ kind: 'increment', key: 'counter', by });

export const CART = toQuery(add(''));
export const REGISTER = toQuery(put(''));
export const COUNTER = toQuery(increment(0));

type WriteOptions = {
  readonly session?: string;
  /** The result of the grader's read before a put or remove. */
  readonly look?: Found;
  readonly isTimed?: boolean;
  /** The write's return value, or 'crash' to restart the replica before it answers. */
  readonly answer?: Plain | 'crash';
};

export class HandWrittenStore extends HandWrittenRun {
  constructor(limits?: GossipCosts, options: Readonly<Record<string, Plain>> = {}) {
    super(lab6Rules.monitors, limits ? { ...options, limits } : options);
    for (const node of ['n1', 'n2', 'n3']) this.start(node);
  }

  /** Ends the run and returns the IDs of all violated rules. Grading reports only the first. */
  get brokenRules(): readonly string[] {
    this.finish();
    return [...new Set(this.violations.map(({ rule }) => rule))];
  }

  #invoke(node: NodeId, method: string, args: readonly Plain[]): (value: Plain) => this {
    const call = { node, life: this.life(node), call: this.next(), method };
    this.at(this.now + 1).emit({ type: 'invoke', ...call, args });
    return (value) => this.emit({ type: 'return', ...call, value });
  }

  write(node: NodeId, change: Change, options: WriteOptions = {}): this {
    const { session = null, look, isTimed = false, answer = { token: null } } = options;
    const answerWith = this.#invoke(node, 'write', [change, session, isTimed]);
    if (look) this.probe(node, PRE_READ, { found: look, token: null });
    return answer === 'crash' ? this.crash(node).start(node) : answerWith(answer);
  }

  read(node: NodeId, query: Query, found: Found | 'not-yet', session: string | null = null): this {
    return this.answerRead(
      node,
      query,
      found === 'not-yet' ? found : { found, token: null },
      session,
    );
  }

  answerRead(node: NodeId, query: Query, answer: Plain, session: string | null = null): this {
    return this.#invoke(node, 'read', [query, session])(answer);
  }

  tell(from: NodeId, to: NodeId, message: Plain = null): this {
    this.emitDelivery(this.emitSend(from, to, message, false));
    return this;
  }

  lose(): this {
    return this.emit({ type: 'drop', id: this.next(), from: 'n1', to: 'n2', why: 'loss' });
  }
}

export type Run = (run: HandWrittenStore) => HandWrittenStore;
type Case = readonly [title: string, run: Run];

/** Tests a rule with runs that violate it, and with legal runs that come close to violating it. */
export function describeRule(rule: string, broken: readonly Case[], legal: readonly Case[]): void {
  describe(`the rule ${rule}`, () => {
    test.each(broken)('is violated if %s', (_, run) => {
      expect(run(new HandWrittenStore()).brokenRules).toEqual([rule]);
    });
    test.each(legal)('holds if %s', (_, run) => {
      expect(run(new HandWrittenStore()).brokenRules).toEqual([]);
    });
  });
}

export const SPREAD = 30_001;
export const tea: Run = (run) => run.write('n1', add('tea'));
export const sharedTea: Run = (run) => tea(run).tell('n1', 'n2').read('n2', CART, ['tea']);
export const removedTea: Run = (run) =>
  sharedTea(run).write('n2', remove('tea'), { look: ['tea'] });
export const alicesTea: Run = (run) => run.write('n1', add('tea'), { session: 'alice' });

export const counted: Run = (run) =>
  run
    .write('n1', increment(1))
    .write('n1', increment(-10))
    .write('n2', increment(100))
    .tell('n1', 'n2');
