// SES notes which built-ins exist when it is loaded, so this comes first.
import { createSampleIterators } from '../language/built-ins.ts';
import 'ses';
import { Float16Array } from '@petamoriken/float16';
import { studentHarness, harnessErrors } from '#harness';
import type { NodeProgram } from '../../kit/lab-kit.ts';
import { createAmbientGlobals } from './ambient-globals.ts';
import { createEvaluator, type CompiledSubmission } from './evaluate.ts';
import { createFreshHardener } from './harden-fresh.ts';

type Compartment = { globalThis: object; evaluate(source: string): unknown };

/** What SES gives to this realm; its own types are for scripts. */
type SesGlobals = {
  repairIntrinsics(options: Readonly<Record<string, string>>): void;
  hardenIntrinsics(): void;
  harden<T>(value: T): T;
  Compartment: new (options: object) => Compartment;
};

const ses = globalThis as unknown as SesGlobals;

/**
 * SES makes `localeCompare` compare as `<` does, so a wrong sort would be right in a grade alone.
 * This one has the order of one language on every machine.
 */
function createEnglishComparison() {
  const { localeCompare } = String.prototype;
  return {
    localeCompare(this: string, that: string, ...[, options]: [unknown?, Intl.CollatorOptions?]) {
      return localeCompare.call(this, that, 'en', options);
    },
  };
}

/**
 * Freezes the intrinsics of this process. Once, before any submission is loaded, after everything
 * that patches them. Values from the measured ones: other tamings empty stacks, or make honest code
 * throw.
 */
export function lockRealm(): void {
  const { escape } = RegExp as { escape?: unknown };
  const { isError } = Error as { isError?: unknown };
  const english = createEnglishComparison();
  // SES would take the library's class for the engine's, and remove its methods.
  Reflect.deleteProperty(globalThis, 'Float16Array');
  Reflect.deleteProperty(Date.prototype, 'toTemporalInstant');
  ses.repairIntrinsics({
    reporting: 'none',
    errorTaming: 'unsafe',
    consoleTaming: 'unsafe',
    overrideTaming: 'severe',
    errorTrapping: 'none',
    unhandledRejectionTrapping: 'none',
    stackFiltering: 'verbose',
  });
  // Compartments get constructors that SES has made, without the newest functions.
  for (const [{ constructor }, name, value] of [
    [RegExp.prototype, 'escape', escape],
    [Error.prototype, 'isError', isError],
  ] as const)
    Object.defineProperty(constructor, name, { value, writable: true, configurable: true });
  // oxlint-disable-next-line no-extend-native -- SES has just replaced the same method
  Object.defineProperty(String.prototype, 'localeCompare', { value: english.localeCompare });
  ses.hardenIntrinsics();
  ses.harden(createSampleIterators());
}

/**
 * What a compartment has of its own and a submission must not have: ways around the membrane, and
 * what only some versions of Node have.
 */
const REMOVED_GLOBALS = [
  'Proxy',
  'Compartment',
  'lockdown',
  'harden',
  'eval',
  'Function',
  'assert',
  'repairIntrinsics',
  'Temporal',
  'AsyncIterator',
];

/** How the lines that a host has added to a submission reach that host. */
export type HostHooks = {
  /** What its `#harness` has besides. The program itself can use these, too. */
  readonly extras?: object;
  /** Variables around its text. Only a text that has such a name can use one. */
  readonly variables?: Readonly<Record<string, unknown>>;
  /** Replaces `compartment.evaluate`. Only browser hosts use this. */
  readonly compile?: (source: string, compartment: Compartment) => unknown;
};

/** A submission that the compartment will not read. */
export class RefusedSourceError extends Error {}

/**
 * Compiles a submission in a compartment of its own whose global is bare and frozen: lives share no
 * variable, and nothing that they can reach leads out. Needs `lockRealm`.
 */
function compileIsolated(code: string, hooks: HostHooks): CompiledSubmission {
  const { extras, variables = {}, compile } = hooks;
  ses.harden(harnessErrors);
  const compartment = new ses.Compartment({ __options__: true });
  const { globalThis: global } = compartment;
  for (const name of REMOVED_GLOBALS) Reflect.deleteProperty(global, name);
  // SES leaves these out, because they show the bits of a NaN. No NaN can leave a node.
  Object.assign(global, { Float16Array, Float32Array, Float64Array });
  Object.defineProperties(global, createAmbientGlobals(code));
  ses.harden(global);
  try {
    return createEvaluator(
      (source) => (compile ? compile(source, compartment) : compartment.evaluate(source)),
      code,
      ses.harden({ ...studentHarness, ...extras }),
      createFreshHardener(ses.harden),
      ses.harden(variables),
    );
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    // Nothing of the program has run yet, so its text has used up the stack.
    if (error instanceof RangeError)
      throw new RefusedSourceError('the source is nested too deeply for the JavaScript engine');
    if (!/import expression rejected|HTML comment|direct eval/i.test(text)) throw error;
    throw new RefusedSourceError(
      'the source has `import(`, `eval(` or an HTML comment in it, perhaps inside a string or a ' +
        'comment; the isolation refuses such text unread. Write it another way, e.g. ' +
        "'imp' + 'ort('.",
    );
  }
}

/**
 * A submission as the program of all nodes of a world: each life evaluates it afresh, and can
 * change nothing of what it is started with.
 */
export function isolatedProgram(code: string, hooks: HostHooks = {}): NodeProgram {
  const compiled = compileIsolated(code, hooks);
  const hardenFresh = createFreshHardener(ses.harden);
  return (life) => {
    const { start } = compiled.evaluate(life);
    if (typeof start !== 'function')
      throw new TypeError('index.ts exports no function named start');
    const isolated = (env: never, world: never): unknown =>
      start(hardenFresh(env), ses.harden(world));
    // From Lab 4 on, `start` also carries the pure functions of the program.
    return { start: Object.assign(isolated, start) };
  };
}
