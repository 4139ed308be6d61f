/** Simulates Node's globals for `--like-node`. The bundler turns `process` into `$node.process`. */
import { findEnv, refuse } from './life.ts';
import { PACKAGED_GLOBALS, type ShimGlobal } from './names.ts';
import * as timers from './timers.ts';

/** Defined by the bundle: the sandbox's frozen globals, its console, and the shimmed globals. */
declare const $ambient: typeof globalThis;
declare const $console: Console;
declare const $node: Record<string, unknown>;

const ignore = (): void => {};
const readValues = (object: object): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(Object.getOwnPropertyDescriptors(object)).map(([k, { value }]) => [k, value]),
  );

const math = { ...readValues($ambient.Math), random: () => findEnv().random() } as Math;

/** Returns a writable stand-in for a frozen built-in class, because packages patch such classes. */
function copyClass(Real: object, overrides: object = {}, defaultArg?: () => number): object {
  const Class = Real as (...args: unknown[]) => unknown;
  const { construct } = $ambient.Reflect;
  function Copy(...args: unknown[]): unknown {
    const params = defaultArg && args.length === 0 ? [defaultArg()] : args;
    if (new.target) return construct(Class, params, new.target);
    return defaultArg ? String(construct(Class, params)) : Class(...args);
  }
  const { name, length: _, ...statics } = readValues(Real);
  return Object.defineProperty(Object.assign(Copy, statics, overrides), 'name', { value: name });
}

/** `Date` is reset to this time, January 1, 2025, whenever a node starts. */
const EPOCH = 1_735_689_600_000;
const readDate = (): number => EPOCH + math.floor(findEnv().now());
const dateShim = copyClass(
  $ambient.Date,
  { now: readDate, prototype: Object.getPrototypeOf(new $ambient.Date(0)) as object },
  readDate,
);

function timeout(ms: number): AbortSignal {
  const controller = new AbortController();
  timers.setTimeout(() => controller.abort(new DOMException('Timed out', 'TimeoutError')), ms);
  return controller.signal;
}

/** Supports only `Function('return this')()`, which old packages use to get the global object. */
function ownFunction(text: unknown): unknown {
  return /^return this;?$/.test(String(text)) ? () => $node : refuse('new Function(text)')();
}
ownFunction.prototype = Object.getPrototypeOf(ownFunction) as object;

const performance = {
  now: () => findEnv().now(),
  timeOrigin: EPOCH,
  mark: ignore,
  measure: ignore,
};

function getRandomValues<T extends ArrayBufferView>(array: T): T {
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  for (const i of bytes.keys()) bytes[i] = math.random() * 256;
  return array;
}
const drawDigit = (kind: string): string =>
  math.floor(kind === 'x' ? math.random() * 16 : 8 + math.random() * 4).toString(16);
const randomUUID = (): string => 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, drawDigit);
const crypto = { getRandomValues, randomUUID, subtle: { digest: refuse('crypto.subtle') } };

const readNanos = (): number => math.round(performance.now() * 1e6);
function hrtime([seconds, nanos]: readonly [number, number] = [0, 0]): [number, number] {
  const elapsed = readNanos() - seconds * 1e9 - nanos;
  return [math.floor(elapsed / 1e9), elapsed % 1e9];
}
function write(text: unknown, ...rest: unknown[]): boolean {
  $console.log(String(text).trimEnd());
  if (typeof rest.at(-1) === 'function') timers.queueMicrotask(rest.at(-1) as () => void);
  return true;
}
const process: Record<string, unknown> = {
  env: {},
  argv: ['node'],
  execArgv: [],
  pid: 1,
  platform: 'linux',
  cwd: () => '/',
  version: 'v22.12.0',
  versions: { node: '22.12.0' },
  release: { name: 'node' },
  stdout: { write },
  stderr: { write },
  emitWarning: $console.warn,
  exit: refuse('process.exit'),
  hrtime: Object.assign(hrtime, { bigint: () => BigInt(readNanos()) }),
  uptime: () => performance.now() / 1000,
  nextTick: (callback: (...args: unknown[]) => void, ...args: unknown[]) =>
    timers.queueMicrotask(() => callback(...args)),
  [$ambient.Symbol.toStringTag]: 'process',
};
for (const name of ['on', 'once', 'off', 'addListener', 'removeListener', 'setMaxListeners'])
  process[name] = () => process;

const console = { ...$console };

/** These two classes never let anything be garbage collected, which is valid and deterministic. */
class WeakRef {
  readonly deref: () => unknown;

  constructor(target: unknown) {
    this.deref = () => target;
  }
}
class FinalizationRegistry {
  register = ignore;
  unregister = ignore;
}

const shims: Record<ShimGlobal, unknown> = {
  ...timers,
  global: $node,
  globalThis: $node,
  __dirname: '/',
  __filename: '/index.js',
  Math: math,
  Date: dateShim,
  Function: ownFunction,
  eval: refuse('eval'),
  Error: copyClass($ambient.Error),
  Symbol: copyClass($ambient.Symbol),
  navigator: { userAgent: 'Node.js/22' },
  Reflect: readValues($ambient.Reflect),
  AbortSignal: copyClass($ambient.AbortSignal, { timeout }),
  performance,
  crypto,
  process,
  console,
  WeakRef,
  FinalizationRegistry,
  fetch: refuse('fetch'),
  URL: refuse('URL'),
  WebSocket: refuse('WebSocket'),
  MessageChannel: refuse('MessageChannel'),
  BroadcastChannel: refuse('BroadcastChannel'),
  WebAssembly: undefined,
  localStorage: undefined,
  XMLHttpRequest: undefined,
};
Object.assign($node, readValues($ambient), shims);
for (const name of PACKAGED_GLOBALS)
  Object.defineProperty($node, name, {
    // oxlint-disable-next-line typescript/no-require-imports -- it loads only if it is used
    get: () => (require('./web.ts') as Record<string, unknown>)[name],
    set(value: unknown) {
      Object.defineProperty($node, name, { value, writable: true });
    },
  });
