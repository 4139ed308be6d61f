import type { Plain } from '../env.ts';

export type Fields = { readonly [key: string]: Plain };

/** Whether a value is an object other than null or an array. */
export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
