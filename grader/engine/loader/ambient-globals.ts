/**
 * The names that a program may be used to find around it, and what to ask of `Env` instead. Whoever
 * asks gets an error that says so, at the line that asked.
 */
import { throwUnavailable } from '../language/refusal.ts';
import { WEB_GLOBALS } from '../language/web-globals.ts';

const CLOCK = 'use env.now(), this node’s own clock';
const TIMER = 'use `await env.sleep(ms)`, which passes virtual time and dies with the node';
const DICE = 'use env.random(), which the seed of the run decides';
const NET = 'use env.net, or env.rpc where a lab has it';
const HOST = 'a node has no host; what it may know is in Env';
const DATA = 'use strings and numbers: messages are plain data';
const ORDER = 'use `await`: after an event, all promise jobs run to the end';

const ADVICE: Readonly<Record<string, string>> = {
  setTimeout: TIMER,
  setInterval: TIMER,
  setImmediate: TIMER,
  clearTimeout: TIMER,
  clearInterval: TIMER,
  clearImmediate: TIMER,
  queueMicrotask: ORDER,
  fetch: NET,
  WebSocket: NET,
  XMLHttpRequest: NET,
  MessageChannel: NET,
  BroadcastChannel: NET,
  process: HOST,
  performance: CLOCK,
  crypto: DICE,
  Buffer: DATA,
  TextEncoder: DATA,
  TextDecoder: DATA,
  URL: DATA,
  WebAssembly: HOST,
  localStorage: 'use env.disk',
};

export const GLOBALS_OF_NODE: readonly string[] = /* @__PURE__ */ Object.keys(ADVICE);

const STRONG = 'use a Map, and delete what you no longer need';
const ONE_THREAD = 'a node has one thread, so plain variables are enough';

/** Parts of the language that depend on the machine, or lead around the isolation. */
const LEFT_OUT: Readonly<Record<string, string>> = {
  Proxy: 'write a class, or a function, that does the same',
  WeakRef: STRONG,
  FinalizationRegistry: STRONG,
  SharedArrayBuffer: ONE_THREAD,
  Atomics: ONE_THREAD,
  Intl: 'compare texts with <, and format numbers with toFixed',
  Temporal: CLOCK,
};

/** Code that asks whether a name exists can do without it, and must not be told that it does. */
const asksFor = (code: string, name: string): boolean =>
  new RegExp(`(typeof |globalThis\\.|["'\`])${name}\\b`).test(code);

/**
 * Whether a stub is a function (called, or made with new); the others throw as soon as they are
 * looked at.
 */
const isFunction = (name: string): boolean => !THINGS.includes(name);
const THINGS = [
  'process',
  'performance',
  'crypto',
  'Buffer',
  'URL',
  'WebAssembly',
  'localStorage',
  'Atomics',
  'Intl',
  'Temporal',
];

const createStub = (name: string, advice: string) =>
  function ambient(): never {
    return throwUnavailable(name, advice);
  };

/** Math without its dice. */
function createMathWithoutRandom(): object {
  const fields = Object.getOwnPropertyDescriptors(Math);
  return Object.create(Object.prototype, {
    ...fields,
    random: { value: createStub('Math.random', DICE), enumerable: false },
  }) as object;
}

/** A Date that knows no now. */
function createDateWithoutClock(): unknown {
  function Clockless(...args: number[]): Date {
    if (!new.target || args.length === 0) return throwUnavailable('Date', CLOCK);
    return new Date(...(args as [number]));
  }
  Clockless.UTC = Date.UTC;
  Clockless.parse = Date.parse;
  Clockless.now = createStub('Date.now', CLOCK);
  const isDate = (value: unknown): boolean => value instanceof Date;
  return Object.defineProperty(Clockless, Symbol.hasInstance, { value: isDate });
}

/**
 * Property descriptors for a global object of a submission.
 * @param code the text of the submission, if there is only one
 */
export function createAmbientGlobals(code?: string): PropertyDescriptorMap {
  const globals: PropertyDescriptorMap = {
    Math: { value: createMathWithoutRandom() },
    Date: { value: createDateWithoutClock() },
    ...Object.getOwnPropertyDescriptors(WEB_GLOBALS),
  };
  const leftOut = Object.entries(LEFT_OUT).filter(([name]) => code && !asksFor(code, name));
  for (const [name, advice] of [...Object.entries(ADVICE), ...leftOut]) {
    globals[name] = isFunction(name)
      ? { value: createStub(name, advice) }
      : { get: () => throwUnavailable(name, advice) };
  }
  return globals;
}
