import { TodoError } from '../todo.ts';
import type { Bug } from './trace.ts';

/** The location reported for a `Bug` (an uncaught error) that came from a rejected promise. */
export const UNHANDLED_REJECTION = 'a rejection that nobody handled';

/** Finds a property's descriptor on an object or its prototype chain. */
function findProperty(target: object, key: string): PropertyDescriptor | undefined {
  for (let o: object | null = target; o; o = Object.getPrototypeOf(o) as object | null) {
    const descriptor = Object.getOwnPropertyDescriptor(o, key);
    if (descriptor) return descriptor;
  }
  return undefined;
}

const BUILT_IN = [TypeError, RangeError, ReferenceError, SyntaxError, EvalError, URIError];

/** Returns an error's name. In the sandbox, the names of built-in errors are behind getters. */
function errorName(error: object): string {
  const kind = BUILT_IN.find((type) => error instanceof type);
  return readText(error, 'name', kind ? kind.name : 'Error');
}

/** The maximum lengths of an error's message and stack trace in a report. */
const MAX_MESSAGE = 2000;
const MAX_STACK = 20_000;

function readText(target: object, key: string, fallback: string): string {
  const value: unknown = findProperty(target, key)?.value;
  return (typeof value === 'string' ? value : fallback).slice(0, MAX_MESSAGE);
}

/** Firefox exposes stack traces through this getter, which the sandbox later removes. */
const inheritedStack = Object.getOwnPropertyDescriptor(Error.prototype, 'stack')?.get;

/** Reads an error's stack trace, calling a getter only if it is the engine's own. */
function errorStack(error: object): string {
  const descriptor = findProperty(error, 'stack');
  const isNative =
    descriptor?.get && descriptor.get === findProperty(new Error('for its stack'), 'stack')?.get;
  const stack: unknown = isNative
    ? descriptor.get?.call(error)
    : (descriptor?.value ?? inheritedStack?.call(error));
  return typeof stack === 'string' ? stack.slice(0, MAX_STACK) : '';
}

/** Whether an object is an error, including one from a different realm. */
const isError = (target: object): boolean =>
  target instanceof Error || findProperty(target, 'stack') !== undefined;

/** Converts any thrown value to plain data, without running any of its code. */
export function toBug(error: unknown): Bug {
  if (typeof error === 'function') return { name: 'thrown', message: 'a function', stack: '' };
  if (typeof error !== 'object' || error === null)
    return { name: 'thrown', message: String(error), stack: '' };
  if (!isError(error))
    return { name: 'thrown', message: readText(error, 'message', 'an object'), stack: '' };
  const bug = {
    name: errorName(error),
    message: readText(error, 'message', ''),
    stack: errorStack(error),
  };
  const step = error instanceof TodoError ? readText(error, 'step', '') : ''; // Such as 'A2'.
  return step === '' ? bug : { ...bug, step };
}
