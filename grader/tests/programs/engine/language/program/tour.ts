import assert from 'node:assert';
import { deepEqual } from 'node:assert/strict';
// oxlint-disable-next-line typescript/consistent-type-imports -- a student need not write `type`
import { Env } from '#harness';
import { listNames, useBuiltIns, useNewerBuiltIns } from './built-ins';

enum Phase {
  Begun,
  Done,
}

interface TourProtocol {
  Tell(results: string): void;
  TellLater(results: string): Promise<void>;
}

export class Tour {
  private phase = Phase.Begun;

  constructor(private readonly env: Env<TourProtocol>) {}

  async run(): Promise<void> {
    const { env } = this;
    env.rpc.handle('Tell', () => {});
    env.rpc.handle('TellLater', async () => {});
    const results = [useBuiltIns(), useNewerBuiltIns(), await this.race(), await this.abort()];
    this.clone();
    this.phase = Phase.Done;
    deepEqual(Phase[this.phase], 'Done');
    console.log('toured', new Map([['long', 'word '.repeat(600)]]), 'the end');
    await env.sleep(-2e-13);
    const replies = await Promise.all([
      env.rpc.call(env.id, 'Tell', JSON.stringify(results)),
      env.rpc.call(env.id, 'TellLater', listNames().join()),
    ]);
    deepEqual(replies, [undefined, undefined]);
  }

  /** Records the order in which promises settle, which depends on the microtasks each takes. */
  private async race(): Promise<unknown> {
    const order: string[] = [];
    const { promise, resolve } = Promise.withResolvers<void>();
    const all = Object.entries({
      promise,
      tried: Promise.try(() => 1),
      collected: Array.fromAsync([1, Promise.resolve(2)]),
    }).map(([name, one]) => one.then(() => order.push(name)));
    resolve();
    for (let job = 0; job < 20; job++) order.push(String(await job));
    await Promise.all(all);
    return order;
  }

  private async abort(): Promise<unknown> {
    const controller = new AbortController();
    const signal = AbortSignal.any([controller.signal]);
    const aborted = new Promise((_, reject) =>
      signal.addEventListener('abort', () => reject(signal.reason), { once: true }),
    );
    void this.env.sleep(0).then(() => controller.abort());
    await assert.rejects(aborted, { name: 'AbortError' });
    assert.throws(() => signal.throwIfAborted(), DOMException);
    return String(signal.reason);
  }

  private clone(): void {
    const original = Object.freeze({ log: [{ term: 1 }], seen: new Map([[1, new Set('a')]]) });
    const copy = structuredClone(original);
    assert.deepStrictEqual(copy, original);
    copy.log.push({ term: 2 });
    assert(original.log.length === 1 && !Object.isFrozen(copy));
    assert.throws(() => structuredClone({ act() {} }), { name: 'DataCloneError' });
  }
}
