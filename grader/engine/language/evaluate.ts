import type { LifeHandle } from '#harness';
import { NODE_MODULES } from './assert.ts';
import { createConsole } from './create-console.ts';
import { createAmbientGlobals, OMITTED_GLOBALS } from './ambient-globals.ts';

/** The bundle's file name in stack traces. */
export const SUBMISSION_FILE = 'submission.js';

/** The variable in the bundle that holds the entry point's exports. */
export const EXPORTS_VARIABLE = 'submission';

/** The exports of a lab's `index.ts`, before validation. */
export type SubmissionExports = { readonly [name: string]: unknown };

/** A compiled submission. It's reevaluated whenever a node starts, so nodes share no variables. */
export type CompiledSubmission = {
  evaluate(life: LifeHandle): SubmissionExports;
};

type SubmissionFunction = (
  require: (name: string) => unknown,
  console: object,
) => SubmissionExports;

/**
 * Wraps bundled `code` in a function, which `compile` must evaluate.
 * @param variables extra variables to put in scope for the code
 */
export function createEvaluator(
  compile: (source: string) => unknown,
  code: string,
  harness: object,
  harden: <T>(value: T) => T,
  variables: Readonly<Record<string, unknown>> = {},
): CompiledSubmission {
  // No newline before the code, so that its line numbers don't change.
  const body = `(function (require, console) {${code}\nreturn ${EXPORTS_VARIABLE};\n})`;
  // Pass `variables` to an outer function. As parameters, they would be visible in `arguments`.
  const names = Object.keys(variables).join();
  const source = names === '' ? body : `((${names}) => ${body})`;
  const compiled = compile(`${source}\n//# sourceURL=${SUBMISSION_FILE}`);
  const outer = compiled as (...values: unknown[]) => unknown;
  const run = (names === '' ? compiled : outer(...Object.values(variables))) as SubmissionFunction;
  harden(NODE_MODULES);
  const require = harden((name: string): unknown => {
    if (name === '#harness') return harness;
    if (Object.hasOwn(NODE_MODULES, name)) return NODE_MODULES[name];
    throw new Error(`no module ${name}`);
  });
  // If the code never mentions `console`, share one no-op instance. That's the usual case, and
  // creating a console each time a node starts is costly.
  const unusedConsole = code.includes('console') ? undefined : harden(createConsole(() => {}));
  return {
    evaluate(life) {
      const console = unusedConsole ?? harden(createConsole((text) => life.print(text)));
      return run(require, console);
    },
  };
}

/**
 * Compiles a submission without the sandbox, for students' tests and demos, where the sandbox would
 * distort line numbers. Forbidden globals are only shadowed, so this is not a security boundary.
 * Import `language/built-ins.ts` first.
 */
export function compileUnisolated(code: string, harness: object): CompiledSubmission {
  // As in the sandbox, code that tests for an omitted global must find that it's missing.
  const hidden = Object.fromEntries(OMITTED_GLOBALS.map((name) => [name, undefined]));
  const globals = Object.defineProperties(hidden, createAmbientGlobals(code));
  const compile = (source: string): unknown =>
    // oxlint-disable-next-line no-eval -- `new Function` would move each line down by two
    (0, eval)(`(function (ambient) { with (ambient) { return ${source}\n} })`)(globals);
  return createEvaluator(compile, code, harness, (value) => value);
}
