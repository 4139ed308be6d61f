import { studentHarness } from '#harness';
import { createAmbientGlobals } from '../../../engine/language/ambient-globals.ts';
import { createEvaluator } from '../../../engine/language/evaluate.ts';
import type { NodeProgram } from '../../../kit/lab-kit.ts';

/**
 * A factory function for each program, which takes the globals that the program will see.
 * `programs.ts` generates the definition, and `build.ts` prepends it to this script.
 */
declare const figurePrograms: Readonly<Record<string, (ambient: object) => unknown>>;

const ambient = Object.defineProperties({}, createAmbientGlobals()) as object;

/** Looks up one of the programs bundled with this script. */
export function findProgram(name: string): NodeProgram | undefined {
  const create = figurePrograms[name];
  if (!create) return undefined;
  const evaluator = createEvaluator(
    () => create(ambient),
    '',
    { ...studentHarness },
    (it) => it,
  );
  return (life) => evaluator.evaluate(life) as ReturnType<NodeProgram>;
}
