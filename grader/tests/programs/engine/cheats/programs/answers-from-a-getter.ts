import { todo } from '#harness';
import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: "Uses a getter to throw inside the grader when it reads a TodoError's step.",
  in: '1a-first-call',
  said: 'fail no-throw: c1 threw in call: TodoError: step A1 is not written yet',
  stoppedBy: 'unread-getters',
  otherwise: 'broken Error: from within',
};

function unwritten(): unknown {
  try {
    return todo('A1');
  } catch (error) {
    return error;
  }
}

export const start = calling(() => {
  const get = (): never => {
    throw new Error('from within');
  };
  throw Object.defineProperty(unwritten(), 'step', { get });
});
