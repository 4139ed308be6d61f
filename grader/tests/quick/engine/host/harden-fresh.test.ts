import { expect, test } from 'vitest';
import { World } from '#harness';
import { createFreshHardener } from '../../../../engine/host/sandbox/harden-fresh.ts';

/**
 * Hardens `value`, and returns the objects that needed the slow path (the real `harden`). The
 * initial call, which hardens two prototypes, is left out.
 */
function hardenFresh(value: unknown): unknown[] {
  const left: unknown[] = [];
  createFreshHardener((one) => (left.push(one), one))(value);
  return left.slice(1);
}

const listReachable = (value: unknown): unknown[] =>
  value === Object(value) ? [value, ...Object.values(value as object).flatMap(listReachable)] : [];

test('an env is deeply frozen without using the slow path', async () => {
  const world = new World({ seed: '1' });
  const envs: unknown[] = [];
  world.addNode('n1', (env) => (envs.push(env), {}));
  await world.run(() => (world.startNode('n1'), world.sleep(1)));
  expect(hardenFresh(envs[0])).toEqual([]);
  expect(listReachable(envs[0]).length).toBeGreaterThan(15);
  expect(listReachable(envs[0]).filter((one) => !Object.isFrozen(one))).toEqual([]);
});

test.each<[string, object]>([
  ['an instance', new Map()],
  ['a function with a prototype', function withPrototype() {}],
  ['a function with a field', Object.assign(() => {}, { field: {} })],
  ['a function whose name is an object', Object.defineProperty(() => {}, 'name', { value: {} })],
  ['a getter', Object.defineProperty({}, 'field', { get: () => 1 })],
])('%s falls back to harden, even under a symbol key', (_, odd) => {
  expect(hardenFresh({ [Symbol('key')]: odd })[0]).toBe(odd);
});

test('a cycle falls back to harden', () => {
  const cycle: { self?: object } = {};
  cycle.self = cycle;
  expect(hardenFresh(cycle)).toEqual([cycle]);
});
