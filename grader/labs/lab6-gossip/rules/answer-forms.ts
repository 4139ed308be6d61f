/** Type guards for answers. A program may return anything, so check before using an answer. */
import { isFields, type Plain } from '#harness';
import type { Found, Query, ReadAnswer, WriteAnswer } from '../../../../labs/lab6-gossip/types.ts';

export const isWriteAnswer = (answer: Plain): answer is WriteAnswer =>
  answer === 'not-yet' || (isFields(answer) && Object.hasOwn(answer, 'token'));

function isFound(found: Plain | undefined, { type }: Query): found is Found {
  if (type === 'counter') return typeof found === 'number';
  return Array.isArray(found) && found.every((text) => typeof text === 'string');
}

export const isReadAnswer = (answer: Plain, query: Query): answer is ReadAnswer =>
  answer === 'not-yet' ||
  (isFields(answer) && Object.hasOwn(answer, 'token') && isFound(answer['found'], query));

/** Describes a valid answer to a read, as a phrase that can follow "must return". */
export function describeReadForm({ type }: Query): string {
  const found = type === 'counter' ? 'a number' : 'an array of strings';
  return `{ found, token }, where \`found\` for a ${type} is ${found}`;
}
