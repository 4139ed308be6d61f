import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Traces an object whose `toString` throws, so that it throws later, in the kernel.',
  in: '1a-first-call',
  said: 'no-throw: c1 threw in call: Error: from within',
  stoppedBy: 'texts-at-once',
  otherwise: 'broken Error: from within',
};

const mine = {
  toString(): string {
    throw new Error('from within');
  },
};

export const start = calling(async (env) => {
  env.disk.save({ memory: null });
  env.trace(mine as unknown as string);
  await env.sleep(1000);
  return { status: 'unknown' };
});
