/** What a node has of Node's modules, beyond the packages that take their place. */
import { findEnv, refuse } from './life.ts';
import type { createHash } from './hashes.ts';
import * as timers from './timers.ts';

type Module = Record<string, unknown>;

const hash: typeof createHash = (name, key) =>
  // oxlint-disable-next-line typescript/no-require-imports -- it loads only if it is used
  (require('./hashes.ts') as { createHash: typeof createHash }).createHash(name, key);

function randomBytes(size: number, done?: (error: null, bytes: Uint8Array) => void): unknown {
  const bytes = crypto.getRandomValues(Buffer.alloc(size));
  return done ? void timers.setImmediate(() => done(null, bytes)) : bytes;
}

const sleep = (ms?: number, value?: unknown, { signal }: { signal?: AbortSignal } = {}) =>
  new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    signal?.addEventListener('abort', () => reject(signal.reason as Error));
    timers.setTimeout(resolve, ms, value);
  });

const createChannel = (): object => ({ hasSubscribers: false, publish: () => {} });

/** Here too, `crypto`, `process` and the like are those of globals.ts. */
const OWN: Readonly<Record<string, () => object>> = {
  buffer: () => ({ constants: { MAX_LENGTH: 2 ** 31 - 1, MAX_STRING_LENGTH: 2 ** 29 - 24 } }),
  console: () => console,
  crypto: () => ({
    ...crypto,
    webcrypto: crypto,
    randomBytes,
    randomFillSync: crypto.getRandomValues,
    createHash: (name: string) => hash(name),
    createHmac: hash,
    randomInt: (from: number, to?: number) =>
      Math.floor(to === undefined ? Math.random() * from : from + Math.random() * (to - from)),
  }),
  diagnostics_channel: () => ({ channel: createChannel, tracingChannel: createChannel }),
  module: () => ({ createRequire: () => refuse('the require of createRequire') }),
  os: () => ({ EOL: '\n', hostname: () => findEnv().id, platform: () => 'linux' }),
  perf_hooks: () => ({ performance }),
  process: () => process,
  timers: () => timers,
  'timers/promises': () => ({
    setTimeout: sleep,
    setImmediate: (value: unknown) => new Promise((done) => timers.setImmediate(done, value)),
  }),
  tty: () => ({ isatty: () => false }),
  url: () => ({ fileURLToPath: (url: string) => url.replace('file://', '') }),
  util: () => ({ TextEncoder, TextDecoder }),
  worker_threads: () => ({ isMainThread: true }),
};

/** @param functions those of the real module: each that is missing says so when it is called */
export function completeModule(name: string, functions: readonly string[], base: Module): Module {
  const module: Module = Object.assign(base, OWN[name]?.());
  for (const one of functions) {
    const [key = '', inner] = one.split('.');
    const owner = inner === undefined ? module : ((module[key] ??= {}) as Module);
    if (!((inner ?? key) in owner)) owner[inner ?? key] = refuse(`${name}.${one}`);
  }
  return module;
}
