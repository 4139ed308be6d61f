/** A cas for one key, built from a lock at n3 and storage at n4. Lost messages aren't retried. */
import type { Env } from '#harness';
import type { Start, Text, Value } from '../types.ts';

interface Protocol {
  Lock(args: {}): { token: number } | 'busy';
  Read(args: { token: number }): { value: Value } | 'stale';
  Write(args: { token: number; value: Text }): 'ok' | 'stale';
}

const LEASE = 100;

function serveLock(env: Env<Protocol>): void {
  let token = 0;
  let freeAt = 0;
  env.rpc.handle('Lock', () => {
    if (env.now() < freeAt) return 'busy';
    freeAt = env.now() + LEASE;
    return { token: ++token };
  });
}

// #region storage
function serveStorage(env: Env<Protocol>): void {
  let value: Value = null;
  let highest = 0;
  function isStale(token: number): boolean {
    highest = Math.max(highest, token);
    return token < highest;
  }
  env.rpc.handle('Read', ({ token }) => (isStale(token) ? 'stale' : { value }));
  env.rpc.handle('Write', (write) => {
    if (isStale(write.token)) return 'stale';
    value = write.value;
    return 'ok';
  });
}
// #endregion storage

export const startLocking: Start = (env: Env<Protocol>) => {
  if (env.id === 'n3') serveLock(env);
  if (env.id === 'n4') serveStorage(env);

  /** Reads under the lock, and writes what `choose` returns, if anything. */
  async function update(choose: (found: Value) => Text | undefined): Promise<Value> {
    for (; ; await env.sleep(LEASE)) {
      const lease = await env.rpc.call('n3', 'Lock', {});
      if (typeof lease !== 'object') continue;
      const read = await env.rpc.call('n4', 'Read', lease);
      if (typeof read !== 'object') continue;
      const value = choose(read.value);
      if (value === undefined) return read.value;
      if ((await env.rpc.call('n4', 'Write', { ...lease, value })) === 'ok') return read.value;
    }
  }
  return {
    claim: { survives: [] },
    get: () => update(() => undefined),
    put: async (_key: Text, value: Text) => void (await update(() => value)),
    cas: (_key: Text, expected: Value, value: Text) =>
      update((found) => (found === expected ? value : undefined)),
  };
};
