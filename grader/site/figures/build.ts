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
import { hasPlayFile, loadPlayFile, loadPlays } from '../../programs/plays.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { findView } from '../../viewer/file/run-page-file.ts';
import { treeShakePlugin } from '../../viewer/file/tree-shake-plugin.ts';
import { bundleEntries, type Entries } from './bundle-entries.ts';
import { declarePrograms, listCompletedSteps } from './programs.ts';
import { findEngine, type FigurePlay } from './run/figure-engine.ts';
import { recordingFile, writeRecording } from './run/recordings.ts';
import { NO_CHANGES } from './run/run-changes.ts';

export type Figures = {
  readonly js: string;
  readonly css: string;
  /** Scripts that the loader (`js`) loads on demand from its own folder, keyed by file name. */
  readonly parts: Readonly<Record<string, string>>;
};

const PAGE = 'grader/site/figures/page';

/** Resolves `#kit` to a browser-safe subset, because the full kit loads programs from disk. */
const useBrowserKit: Plugin = {
  name: 'kit of the page',
  setup({ onResolve }) {
    onResolve({ filter: /^#kit$/ }, () => ({ path: path.join(ROOT, 'grader/kit/plays.ts') }));
  },
};

/**
 * Generates a lab's engine script. It's separate because it is large, and recorded runs can be
 * shown without it.
 */
const writeEngineScript = (lab: Lab, completedSteps: readonly string[]): string => `
  ${hasPlayFile(lab) ? `import * as play from './labs/${lab.folder}/play.ts'` : 'const play = {}'};
  import { kit } from '#kit/${lab.id}';
  import { findProgram } from './${PAGE}/lab-programs.ts';
  import { createEngine } from './grader/site/figures/run/create-engine.ts';
  import { addEngine } from './grader/site/figures/run/figure-engine.ts';
  const { plays = [], experiments = [] } = play;
  const facts = ${JSON.stringify({ id: lab.id, title: lab.title, completedSteps })};
  addEngine('${lab.id}', createEngine({ ...facts, kit, plays, experiments, findProgram }));
`;

/**
 * Generates the script that displays a lab's figures.
 * @param recorded the IDs of the plays that have a prerecorded run
 */
async function writePageScript(
  lab: Lab,
  recorded: readonly string[],
  own: boolean,
): Promise<string> {
  const file = await loadPlayFile(lab);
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
  const facts = JSON.stringify({ id: lab.id, plays, experiments });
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

/** Builds each lab's engine script, keyed by lab ID. */
async function buildEngines(own: boolean): Promise<Entries> {
  const entries = LABS.map((lab) => [
    lab.id,
    own
      ? IMPORT_BUILT_INS + writeEngineScript(lab, listCompletedSteps(lab))
      : writeEngineScript(lab, []),
  ]);
  const scripts = await bundleEntries(Object.fromEntries(entries) as Entries, {
    platform: 'browser',
    plugins: [useBrowserKit],
  });
  const programs = await declarePrograms(own);
  // Programs shadow globals using `with`, so they must stay outside the strict-mode bundle.
  const wrapped = LABS.map(({ id }) => [
    id,
    `(() => {\n${programs[id]}\n(() => {${scripts[id]}})();\n})();\n`,
  ]);
  return Object.fromEntries(wrapped) as Entries;
}

/** Runs and records each of a lab's plays, using the same engine script that the browser loads. */
async function recordPlays(lab: Lab, engineScript: string): Promise<ReadonlyMap<string, string>> {
  vm.runInThisContext(engineScript);
  const recordings = new Map<string, string>();
  for (const { id } of await loadPlays(lab)) {
    const run = await findEngine(lab.id)?.runPlay(id, NO_CHANGES);
    if (run) recordings.set(id, writeRecording(lab.id, id, run));
  }
  return recordings;
}

/**
 * Builds the figures for all notes.
 * @param own whether to use the student's code for completed steps. If so, every run is simulated
 * in the browser; otherwise the default runs are recorded at build time
 */
export async function buildFigures({ own = false } = {}): Promise<Figures> {
  const engines = await buildEngines(own);
  const parts: Record<string, string> = {};
  const pages: Record<string, string> = {};
  for (const lab of LABS) {
    const engine = engines[lab.id] ?? '';
    parts[`engine-${lab.id}.js`] = engine;
    const recordings = own ? new Map<string, string>() : await recordPlays(lab, engine);
    for (const [play, script] of recordings) parts[recordingFile(lab.id, play)] = script;
    pages[lab.id] = await writePageScript(lab, [...recordings.keys()], own);
  }
  const options = { platform: 'browser' } as const;
  const [shown, { loader = '', chart = '' }] = await Promise.all([
    bundleEntries(pages, { ...options, plugins: [useBrowserKit, treeShakePlugin] }),
    bundleEntries(
      { loader: `import './${PAGE}/loader.ts';`, chart: `import './${PAGE}/chart.ts';` },
      options,
    ),
  ]);
  for (const [id, script] of Object.entries(shown)) parts[`figures-${id}.js`] = script;
  return { js: loader, css: await buildStyle(), parts: { ...parts, 'figures-chart.js': chart } };
}
