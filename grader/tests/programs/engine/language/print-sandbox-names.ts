/**
 * Prints an expression for each global, method and property that a sandboxed node has. It freezes
 * the built-ins, so it needs its own process.
 */
import type { LifeHandle } from '#harness';
import { isolatedProgram, lockRealm } from '../../../../engine/host/sandbox/isolate.ts';

const PROGRAM = `const submission = {
  start: () => [globalThis, { console, assert: require('node:assert') }],
};`;

const listKeys = (owner: unknown): string[] =>
  Object(owner) === owner ? Object.getOwnPropertyNames(owner) : [];

lockRealm();
const { start } = isolatedProgram(PROGRAM)({} as LifeHandle);
for (const scope of (start as () => object[])())
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(scope))) {
    console.log(name);
    if (value === scope) continue;
    for (const key of listKeys(value)) console.log(`${name}.${key}`);
    for (const key of listKeys(value?.prototype)) console.log(`${name}.prototype.${key}`);
  }
