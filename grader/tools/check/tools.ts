/** The checks that run a standard tool, with the same results as `npx TOOL`. */
import { execFile } from 'node:child_process';
import path from 'node:path';
import { installPackages } from '../../course/install/install-packages.mjs';
import { packageFolder, ROOT } from '../../course/paths.ts';
import type { Problem } from '../problem.ts';

/** Runs a package's command without a shell. On failure, returns its output as a `Problem`. */
export function runTool(name: string, command: string, ...args: string[]): Promise<Problem[]> {
  const script = path.join(packageFolder(name), 'bin', command);
  const options = { cwd: ROOT, maxBuffer: Infinity };
  return new Promise((resolve) => {
    execFile(process.execPath, [script, ...args], options, (error, stdout, stderr) => {
      const text = `failed\n${(stdout + stderr).trim() || error?.message}`;
      resolve(error ? [{ file: ['npx', command, ...args].join(' '), text }] : []);
    });
  });
}

export const checkFormat = (): Promise<Problem[]> => runTool('oxfmt', 'oxfmt', '--check');

export const checkLint = (folder = '.'): Promise<Problem[]> =>
  runTool('oxlint', 'oxlint', '--format=unix', folder);

/**
 * Type-checks the grader, the labs and the browser code as separate projects, because they have
 * different globals.
 */
export async function checkTypes(): Promise<Problem[]> {
  await installPackages(path.join(ROOT, 'grader/site/editor'), 'the packages of the editor');
  const pages = ['viewer/page', 'site/page', 'site/figures/page', 'site/editor'];
  const projects = ['labs', 'grader', ...pages.map((folder) => `grader/${folder}`)];
  // The checks already fill the cores, and the compiler's threads would repeat each other's work.
  const runs = projects.map((project) =>
    runTool('typescript', 'tsc', '-p', project, '--singleThreaded'),
  );
  return (await Promise.all(runs)).flat();
}
