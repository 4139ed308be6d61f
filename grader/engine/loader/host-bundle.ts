import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'esbuild';
import { findKeptBundle, keepBundle, renew } from './kept-bundle.mjs';
import { runBundler } from './run-bundler.ts';
import { openBundleFolder } from '../install/places.mjs';
import { ROOT } from '../paths.ts';
import { importFromCourse } from './import-from-course.mjs';
import { renamePatiently } from '../install/rename-patiently.mjs';

const ENTRY = 'program.ts';
const EXTERNAL = ['esbuild', 'zod'];

/** They say how a program is bundled, and are not in it. */
const SETTINGS = [
  'package.json',
  'tsconfig.json',
  'grader/engine/loader/host-bundle.ts',
  'grader/engine/loader/import-from-course.mjs',
];

/**
 * A program of ours with all that it stands on, as one module.
 * @param plugins change its sources on the way: so tests make a grader that lacks one defence
 */
export async function bundleProgram(
  contents: string,
  plugins: readonly Plugin[] = [],
): Promise<{ readonly text: string; readonly sources: readonly string[] }> {
  const { outputFiles, metafile } = await runBundler(() => ({
    stdin: { contents, resolveDir: ROOT, loader: 'ts', sourcefile: ENTRY },
    absWorkingDir: ROOT,
    bundle: true,
    write: false,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    // What is a package of its own is loaded from where it is installed. Not SES: it would be
    // loaded before the built-ins that it must freeze.
    external: EXTERNAL,
    logLevel: 'silent',
    plugins: [...plugins],
    metafile: true,
  }));
  const sources = Object.keys(metafile.inputs).filter((file) => file !== ENTRY);
  return { text: outputFiles[0]?.text ?? '', sources };
}

const hashTexts = (texts: readonly string[]): string =>
  createHash('sha256').update(texts.join('\0')).digest('hex').slice(0, 16);

type Output = { readonly name: string; readonly text: string };

/** Writes modules into a folder that is named after their text. @returns the folder */
function writeModules(outputs: readonly Output[]): string {
  const folder = path.join(openBundleFolder(ROOT), hashTexts(outputs.map(({ text }) => text)));
  if (fs.existsSync(folder)) {
    renew(folder);
    return folder;
  }
  // Two grades may do this at once: each writes its own folder, and one of them gets the name.
  const part = `${folder}.${process.pid}`;
  try {
    fs.mkdirSync(part, { recursive: true });
    for (const { name, text } of outputs) fs.writeFileSync(path.join(part, `${name}.mjs`), text);
    renamePatiently(part, folder);
  } catch (error) {
    fs.rmSync(part, { recursive: true, force: true });
    if (!fs.existsSync(folder)) throw error;
  }
  return folder;
}

/**
 * Bundles programs of ours that run in processes of their own: they start in a third of the time
 * that a loader of TypeScript takes, and run faster, for it would wrap every function to keep its
 * name. They are bundled again when a source of theirs has changed.
 * @param programs name → the text of its entry module
 * @returns the folder, which holds `NAME.mjs` for each
 */
export async function bundlePrograms(
  programs: Readonly<Record<string, string>>,
  plugins: readonly Plugin[] = [],
): Promise<string> {
  const hash = hashTexts([ROOT, ...Object.entries(programs).flat()]);
  const index = path.join(openBundleFolder(ROOT), `${hash}.json`);
  const canKeep = plugins.length === 0;
  const kept = canKeep && findKeptBundle(ROOT, index);
  if (kept) return kept;
  const begun = Date.now();
  const outputs = await Promise.all(
    Object.entries(programs).map(async ([name, contents]) => ({
      name,
      ...(await bundleProgram(contents, [...plugins, importFromCourse(ROOT, EXTERNAL)])),
    })),
  );
  const folder = writeModules(outputs);
  const sources = [...SETTINGS, ...outputs.flatMap((output) => output.sources)];
  try {
    if (canKeep) keepBundle(ROOT, index, folder, sources, begun);
  } catch {
    // On a disk that cannot be written the next grade bundles them again.
  }
  return folder;
}

export const quotePath = (file: string): string => JSON.stringify(file.split(path.sep).join('/'));

/**
 * The program of a host: a lab's kit, and the scenarios of a suite by id → file.
 * @param rules a file with rules that a suite adds to those of the lab
 * @param setups a suite's argument for `prepareScenarios`
 */
export function hostProcessSource(
  lab: string,
  scenarios: Readonly<Record<string, string>>,
  rules?: string,
  setups?: object,
): string {
  const files = Object.entries(scenarios);
  const modules = files.map(([id], i) => `${JSON.stringify(id)}: s${i}`).join(', ');
  const prepare = quotePath(path.join(ROOT, 'grader/engine/suites/runtime/prepare-scenarios.ts'));
  const all = setups
    ? `prepareScenarios({ ${modules} }, ${JSON.stringify(setups)})`
    : `{ ${modules} }`;
  return [
    `import { serve } from ${quotePath(path.join(ROOT, 'grader/engine/host/host.ts'))};`,
    `import { addRules } from ${quotePath(path.join(ROOT, 'grader/kit/lab-kit.ts'))};`,
    `import { kit } from ${quotePath(path.join(ROOT, 'grader/labs', lab, 'story/index.ts'))};`,
    rules === undefined ? 'const rules = undefined;' : `import { rules } from ${quotePath(rules)};`,
    ...files.map(([, file], i) => `import s${i} from ${quotePath(file)};`),
    ...(setups ? [`import { prepareScenarios } from ${prepare};`] : []),
    `serve({ kit: addRules(kit, rules), scenarios: ${all} });`,
  ].join('\n');
}

/** The program of a node that runs as a process: what its lab says of it, and the real world. */
export const nodeProcessSource = (lab: string): string =>
  [
    `import { serveNode } from ${quotePath(path.join(ROOT, 'grader/cluster/node-process.ts'))};`,
    `import { cluster } from ${quotePath(path.join(ROOT, 'grader/labs', lab, 'cluster.ts'))};`,
    `serveNode(cluster);`,
  ].join('\n');

export const watchdogProcessSource = (): string =>
  `import ${quotePath(path.join(ROOT, 'grader/engine/host/watchdog.ts'))};`;
