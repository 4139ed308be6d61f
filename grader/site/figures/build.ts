/**
 * Builds the site's interactive figures. There is one small loader script, and each lab has a
 * script that displays its runs and a larger one (the engine) that simulates new runs.
 */
import fs from 'node:fs';
import path from 'node:path';
import vm from 'node:vm';
import { transform, type Plugin } from 'esbuild';
import { packageFolder, ROOT, solutionEntry } from '../../course/paths.ts';
import { describePlayEdits, readPlayTexts } from '../../programs/edited-plays.ts';
import type { PlayFile } from '../../programs/plays.ts';
import type { Lab } from '../../labs/index.ts';
import { UsageError } from '../../util/usage-error.ts';
import { findView } from '../../viewer/file/run-page-file.ts';
import { treeShakePlugin } from '../../viewer/file/tree-shake-plugin.ts';
import { bundleEntries } from './bundle-entries.ts';
import { declarePrograms, listCompletedSteps } from './programs.ts';
import { findEngine, type FigurePlay } from './run/figure-engine.ts';
import { recordingFile, writeRecording } from './run/recordings.ts';
import { NO_CHANGES } from './run/run-changes.ts';
import {
  evaluatePlays,
  replaceFaultyFiles,
  useBrowserKit,
  type LoadedPlays,
} from './evaluate-plays.ts';

/** Scripts and stylesheets, keyed by name within `assets/`. */
export type Assets = Readonly<Record<string, string>>;

/** Takes the description of an error in a file that students edit. */
type OnProblem = (problem: string) => void;

const PAGE = 'grader/site/figures/page';

/**
 * Generates a lab's engine script. It's separate because it is large, and recorded runs can be
 * shown without it.
 */
const writeEngineScript = (
  lab: Lab,
  { source }: LoadedPlays,
  completedSteps: readonly string[],
): string => `
  ${source}
  import { kit } from '#kit/${lab.id}';
  import { view } from './${findView(lab.folder)}';
  import { findProgram } from './${PAGE}/lab-programs.ts';
  import { createEngine } from './grader/site/figures/run/create-engine.ts';
  import { addEngine } from './grader/site/figures/run/figure-engine.ts';
  const { plays = [], experiments = [] } = play;
  const facts = ${JSON.stringify({ id: lab.id, title: lab.title, completedSteps })};
  const parts = { kit, plays, experiments, findProgram, createInspector: view.createInspector };
  addEngine('${lab.id}', createEngine({ ...facts, ...parts }));
`;

/**
 * Generates the script that displays a lab's figures.
 * @param recorded the IDs of the plays that have a prerecorded run
 */
function writePageScript(
  lab: Lab,
  file: LoadedPlays,
  recorded: readonly string[],
  own: boolean,
): string {
  const texts = readPlayTexts(lab);
  const describeEdits = (id: string) => (own ? describePlayEdits(id, texts) : undefined);
  const plays = file.plays.map(
    ({ scenario: _, isDecisive: __, isOfLaterStep: ___, focus: ____, ...shown }): FigurePlay => ({
      ...shown,
      isRecorded: recorded.includes(shown.id),
      edits: describeEdits(shown.id),
    }),
  );
  // JSON.stringify drops each experiment's `measure` function and keeps the other fields.
  const measured = (fs.existsSync(solutionEntry(lab)) && file.experiments) || [];
  const experiments = measured.map((one) => ({ ...one, edits: describeEdits(one.id) }));
  const facts = JSON.stringify({ id: lab.id, plays, experiments, problem: file.problem });
  return `
    import { view } from './${findView(lab.folder)}';
    import { openFigures } from './${PAGE}/main.ts';
    openFigures({ view, ...${facts} });
  `;
}

/** Builds the figures' stylesheet, scoping the run diagram's rules to `figure.run`. */
async function buildStyle(): Promise<string> {
  const read = (file: string): string => fs.readFileSync(path.resolve(ROOT, file), 'utf8');
  const style = `figure.run { ${read('grader/viewer/page/run-diagram.css')} }
    ${read(path.join(packageFolder('uplot'), 'dist/uPlot.min.css'))}
    ${read(`${PAGE}/figures.css`)}
    ${read(`${PAGE}/picture.css`)}
    ${read(`${PAGE}/explorer.css`)}`;
  return (await transform(style, { loader: 'css', minify: true, target: 'chrome123' })).code;
}

/** Imports polyfills for older browsers. They're needed only when running a student's code. */
const IMPORT_BUILT_INS = `import './grader/engine/language/built-ins.ts';`;

async function bundleScript(source: string, plugins: Plugin[] = []): Promise<string> {
  const { script = '' } = await bundleEntries({ script: source }, { platform: 'browser', plugins });
  return script;
}

async function buildEngine(lab: Lab, file: LoadedPlays, own: boolean): Promise<string> {
  const source = own
    ? IMPORT_BUILT_INS + writeEngineScript(lab, file, listCompletedSteps(lab))
    : writeEngineScript(lab, file, []);
  const script = await bundleScript(source, [useBrowserKit, replaceFaultyFiles(file.faults)]);
  const programs = await declarePrograms(lab, file.plays, own);
  // Programs shadow globals using `with`, so they must stay outside the strict-mode bundle.
  return `(() => {\n${programs}\n(() => {${script}})();\n})();\n`;
}

/** Runs and records each of a lab's plays, using the same engine script that the browser loads. */
async function recordPlays(
  lab: Lab,
  { plays }: PlayFile,
  engineScript: string,
  onProblem: OnProblem,
): Promise<ReadonlyMap<string, string>> {
  vm.runInThisContext(engineScript);
  const recordings = new Map<string, string>();
  for (const { id } of plays) {
    const run = await findEngine(lab.id)
      ?.runPlay(id, NO_CHANGES)
      .catch((error: Error) => onProblem(`The play ${id} can't run. ${error.message}`));
    if (run) recordings.set(id, writeRecording(lab.id, id, run));
  }
  return recordings;
}

/**
 * Builds the scripts of one lab's figures. A figure that needs a faulty file stays as text.
 * @throws UsageError for an error in such a file, unless `onProblem` is set
 */
export async function buildLabFigures(
  lab: Lab,
  { own = false, onProblem = refuse }: FigureOptions = {},
): Promise<Assets> {
  const file = await evaluatePlays(lab);
  if (file.problem !== undefined)
    onProblem(`Some of Lab ${lab.id.slice(3)}'s figures can't run. ${file.problem}`);
  const engine = await buildEngine(lab, file, own);
  const recordings = own
    ? new Map<string, string>()
    : await recordPlays(lab, file, engine, onProblem);
  const page = writePageScript(lab, file, [...recordings.keys()], own);
  return {
    [`engine-${lab.id}.js`]: engine,
    [`figures-${lab.id}.js`]: await bundleScript(page, [useBrowserKit, treeShakePlugin]),
    ...Object.fromEntries(
      [...recordings].map(([play, text]) => [recordingFile(lab.id, play), text]),
    ),
  };
}

export type FigureOptions = {
  /**
   * Whether to use the student's code for completed steps. If so, every run is simulated in the
   * browser. Otherwise the default runs are recorded at build time.
   */
  readonly own?: boolean;
  readonly onProblem?: OnProblem;
};

export const refuse = (problem: string): never => {
  throw new UsageError(problem);
};

/** Builds the files that all labs' figures share. They contain none of the student's code. */
export const buildSharedFigureAssets = async (): Promise<Assets> => ({
  'figures.js': await bundleScript(`import './${PAGE}/loader.ts';`),
  'figures.css': await buildStyle(),
  'figures-chart.js': await bundleScript(`import './${PAGE}/chart.ts';`),
});
