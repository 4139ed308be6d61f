/** A program that collects every object it can reach, so that a test can inspect them. */
import assert from 'node:assert';
import * as harness from '#harness';
import type { Env, Plain } from '#harness';
import { resultOrError } from './result-or-error.ts';

type NamedValues = { [name: string]: unknown };
type TestEnv = Env<{ ask(args: Plain): Plain }, { cell: Plain }>;

/** The arguments of the loader's wrapper function, including unnamed ones. */
// @ts-expect-error -- a module has no `arguments`, but the bundle's wrapper function does.
const wrapper: unknown = arguments;

const tag = (texts: TemplateStringsArray): unknown => texts;

/** Objects that can be created with syntax alone, giving a program access to their prototypes. */
function languageObjects(): NamedValues {
  const make = function* (): Generator<number> {
    yield 1;
  };
  return {
    texts: tag`one`,
    functions: [() => 1, async () => 1, make, async function* () {}, class {}, make.bind(null)],
    iterators: [make(), [][Symbol.iterator](), 'a'[Symbol.iterator](), 'a'.matchAll(/a/g)],
    collections: [new Map().entries(), new Set().values(), /a/, 'a'.match(/(?<a>a)/)],
    later: [(async () => 1)(), (async function* () {})()],
    boxes: [Object(1), Object(''), Object(true), Object(1n), Object(Symbol.iterator)],
    errors: [resultOrError(() => (null as never)['x']), resultOrError(() => 'a'.repeat(-1))],
  };
}

type Functions = Record<string, (...all: unknown[]) => unknown>;

/** Objects created by polyfills and by our replacements for built-in classes. */
function addedObjects(): NamedValues {
  const names = globalThis as unknown as Record<string, Functions>;
  const controller = new AbortController();
  const events: unknown[] = [];
  controller.signal.addEventListener('abort', (event) => events.push(event));
  controller.abort();
  const { Float16Array } = globalThis as unknown as { Float16Array: Float32ArrayConstructor };
  const halves = new Float16Array(1);
  return {
    helpers: ['map', 'filter', 'flatMap', 'take', 'drop'].flatMap((name) =>
      [String, 1].map((one) =>
        resultOrError(() => ([].values() as unknown as Functions)[name]?.(one)),
      ),
    ),
    joined: ['concat', 'zip', 'zipKeyed'].map((name) => names['Iterator']?.[name]?.([])),
    wrapped: names['Iterator']?.['from']?.({ next: String }),
    halves: [halves, halves.values(), halves.keys(), halves.entries(), halves.subarray()],
    aborted: [controller, events, AbortSignal.any([]), resultOrError(() => AbortSignal.timeout(1))],
    copy: structuredClone([new Map(), new Date(0), /a/, new Error('a'), new Uint8Array(1)]),
    uncopied: resultOrError(() => structuredClone(String)),
  };
}

/** Calls each method with missing and invalid arguments, and collects the results and errors. */
function callAll(things: object): unknown[] {
  const nonsense = (): number => 1;
  return Object.entries(things).flatMap(([name, one]: [string, unknown]) => {
    // Skip `spawn`, because a task that throws ends the run.
    if (typeof one !== 'function' || name === 'spawn') return [];
    const call = one as (...all: unknown[]) => unknown;
    return [resultOrError(() => call()), resultOrError(() => call(nonsense, nonsense, nonsense))];
  });
}

async function useEnv(env: TestEnv, reached: NamedValues): Promise<void> {
  const { net, rpc, disk } = env;
  reached['loaded'] = disk.load('cell');
  disk.save({ cell: { kept: [{ deep: true }] } });
  reached['saved'] = disk.load('cell');
  net.receive((...all) => void (reached['received'] = all));
  rpc.handle('ask', (...all) => {
    reached['asked'] = all;
    return { answer: [1] };
  });
  reached['promises'] = [env.sleep(1), env.work(1), rpc.call('n1', 'ask', {})];
  await env.sleep(1);
  for (const to of ['n1', 'n2']) {
    net.send(to, { a: [{ b: 1 }] });
    reached[`reply of ${to}`] = await rpc.call(to, 'ask', { question: [1] }, { timeout: 20 });
  }
  reached['too large'] = resultOrError(() => net.send('n1', 'x'.repeat(harness.MAX_DATAGRAM)));
}

export function start(env: TestEnv, world: object): object {
  const reached: NamedValues = {
    wrapper,
    harness,
    env,
    world,
    globalThis,
    language: languageObjects(),
    added: addedObjects(),
    assert,
  };
  const tools = [harness, env, env.net, env.rpc, env.disk, world, console];
  reached['answers'] = tools.map(callAll);
  const { rejects: _, doesNotReject: __, ...assertions } = assert;
  reached['failed'] = callAll(assertions);
  env.spawn('use', () => useEnv(env, reached));
  return { reached, tell: (...all: unknown[]) => void (reached['told'] = all) };
}
