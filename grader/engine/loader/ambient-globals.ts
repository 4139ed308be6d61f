/**
 * Stubs for the globals that simulated nodes can't use, such as `setTimeout`. Using a stub throws
 * an error at the offending line, with advice on what to use instead.
 */
import { throwUnavailable } from '../language/refusal.ts';
import { WEB_GLOBALS } from '../language/web-globals.ts';

const CLOCK = 'use env.now(), this node’s own clock';
const TIMER = 'use `await env.sleep(ms)`, which passes virtual time and dies with the node';
const RANDOM = 'use env.random(), which the seed of the run decides';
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
  crypto: RANDOM,
  Buffer: DATA,
  TextEncoder: DATA,
  TextDecoder: DATA,
  URL: DATA,
  WebAssembly: HOST,
  localStorage: 'use env.disk',
};

export const GLOBALS_OF_NODE: readonly string[] = /* @__PURE__ */ Object.keys(ADVICE);

const NO_WEAK_REFS = 'use a Map, and delete what you no longer need';
const ONE_THREAD = 'a node has one thread, so plain variables are enough';

/** Language features that depend on the machine or could bypass the sandbox. */
const LEFT_OUT: Readonly<Record<string, string>> = {
  Proxy: 'write a class, or a function, that does the same',
  WeakRef: NO_WEAK_REFS,
  FinalizationRegistry: NO_WEAK_REFS,
  SharedArrayBuffer: ONE_THREAD,
  Atomics: ONE_THREAD,
  Intl: 'compare texts with <, and format numbers with toFixed',
  Temporal: CLOCK,
};

/** Whether the code seems to feature-test for `name`. If so, a stub would defeat its fallback. */
const testsForFeature = (code: string, name: string): boolean =>
  new RegExp(`(typeof |globalThis\\.|["'\`])${name}\\b`).test(code);

/** Function stubs throw when they're called. All other stubs throw as soon as they're read. */
const isFunction = (name: string): boolean => !OBJECT_GLOBALS.includes(name);
const OBJECT_GLOBALS = [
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

function createMathWithoutRandom(): object {
  const fields = Object.getOwnPropertyDescriptors(Math);
  return Object.create(Object.prototype, {
    ...fields,
    random: { value: createStub('Math.random', RANDOM), enumerable: false },
  }) as object;
}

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
 * Returns property descriptors for a submission's global object.
 * @param code the submission's source, if these globals are for a single submission
 */
export function createAmbientGlobals(code?: string): PropertyDescriptorMap {
  const globals: PropertyDescriptorMap = {
    Math: { value: createMathWithoutRandom() },
    Date: { value: createDateWithoutClock() },
    ...Object.getOwnPropertyDescriptors(WEB_GLOBALS),
  };
  const leftOut = Object.entries(LEFT_OUT).filter(([name]) => code && !testsForFeature(code, name));
  for (const [name, advice] of [...Object.entries(ADVICE), ...leftOut]) {
    globals[name] = isFunction(name)
      ? { value: createStub(name, advice) }
      : { get: () => throwUnavailable(name, advice) };
  }
  return globals;
}
