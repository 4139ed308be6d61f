/**
 * Embeds the figures' node programs in a script, so that the browser can run them without `eval`.
 */
import fs from 'node:fs';
import type { Plugin } from 'esbuild';
import { EXPORTS_VARIABLE } from '../../engine/language/evaluate.ts';
import { BundleError } from '../../engine/parent/bundle/bundle-submission.ts';
import { quotePath } from '../../engine/parent/bundle/host-bundle.ts';
import { solutionEntry, studentEntry } from '../../course/paths.ts';
import { findCoursePrograms } from '../../programs/plays.ts';
import { readStepRecord } from '../../practice/saved/step-record.ts';
import { openSubmission, type Submission } from '../../engine/parent/submission/submission.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { bundleEntries } from './bundle-entries.ts';
import type { Play } from '../../kit/plays.ts';

/**
 * Wraps a program in a function, so that it can be reevaluated each time a node starts. As in the
 * grader's loader, globals that nodes may not use are shadowed.
 */
const writeProgram = (code: string): string =>
  `(ambient) => { with (ambient) {
    return function (require, console) {${code}\nreturn ${EXPORTS_VARIABLE};\n};
  } }`;

/** Resolves `#labN` imports in the course's own programs to the reference solutions. */
const useReference: Plugin = {
  name: 'reference below',
  setup({ onResolve }) {
    onResolve({ filter: /^(#harness|#lab\d|node:assert(\/strict)?)$/ }, ({ path: name }) => {
      const lab = LABS.find(({ id }) => `#${id}` === name);
      return lab ? { path: solutionEntry(lab) } : { path: name, external: true };
    });
  },
};

/**
 * Generates one entry point for all of a lab's programs, so their shared files are bundled once.
 */
const importPrograms = (entries: ReadonlyMap<string, string>): string =>
  [...entries.values()].map((entry, i) => `export * as p${i} from ${quotePath(entry)};`).join('\n');

const writeCoursePrograms = (names: readonly string[], code: string): string => `(() => {
  const create = ${writeProgram(code)};
  const pick = (name) => (ambient) => {
    const evaluate = create(ambient);
    return (...given) => evaluate(...given)[name];
  };
  return { ${names.map((name, i) => `${JSON.stringify(name)}: pick("p${i}")`).join(', ')} };
})()`;

/** Opens the student's submission, or returns undefined if it doesn't build. */
const openOwn = (lab: Lab): Promise<Submission | undefined> =>
  openSubmission(lab, studentEntry(lab)).catch((error: unknown) => {
    if (!(error instanceof BundleError)) throw error;
    return undefined;
  });

/**
 * Embeds the student's program for each part (`own A`, …), with the dependencies used in grading.
 */
async function writeOwnPrograms(lab: Lab): Promise<string> {
  const own = await openOwn(lab);
  if (!own) return '{}';
  // Most parts use the same bundle, so include each distinct bundle only once.
  const codes = [...new Set(lab.parts.map(({ id }) => own.forPart(id).code))];
  const names = lab.parts.map(
    ({ id }) => `"own ${id}": all[${codes.indexOf(own.forPart(id).code)}]`,
  );
  return `(() => {
    const all = [${codes.map(writeProgram).join(', ')}];
    return { ${names.join(', ')} };
  })()`;
}

/** Lists the steps that the student has completed, according to the saved grades. */
export const listCompletedSteps = (lab: Lab): string[] =>
  [...readStepRecord(lab.id)].flatMap(([step, state]) => (state === 'complete' ? [step] : []));

/**
 * Generates a script that declares a lab's programs in `figurePrograms`.
 * @param isOwn whether to include the student's programs as well as the course's
 */
export async function declarePrograms(
  lab: Lab,
  plays: readonly Play[],
  isOwn: boolean,
): Promise<string> {
  // A lab without plays has no figures, and its solution may be private or removed.
  const course =
    plays.length > 0 && fs.existsSync(solutionEntry(lab))
      ? findCoursePrograms(lab, plays)
      : new Map<string, string>();
  const { code = '' } = await bundleEntries(
    { code: importPrograms(course) },
    { globalName: EXPORTS_VARIABLE, platform: 'neutral', plugins: [useReference] },
  );
  const own = isOwn ? await writeOwnPrograms(lab) : '{}';
  const ours = writeCoursePrograms([...course.keys()], code);
  return `const figurePrograms = { ...${ours}, ...${own} };`;
}
