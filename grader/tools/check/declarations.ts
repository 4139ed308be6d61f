/**
 * Compares each `.d.mts` file with its JavaScript module, which the compiler otherwise never reads.
 * JSDoc can't replace these files: a workspace has the course in node_modules, where the compiler
 * ignores JavaScript.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { packageFolder, ROOT } from '../../course/paths.ts';
import type { Problem } from '../problem.ts';
import { runTool } from './tools.ts';
import type { FileTree } from './tree.ts';

const EXTENSION = '.d.mts';

/** Parameters need a comparison of their own, because in JavaScript they are all optional. */
const COUNT_PARAMETERS = `declare function countParameters<M>(module: M): {
  [K in keyof M]: M[K] extends (...args: infer P) => unknown ? Required<P>['length'] : 0;
};`;

function writeAssertions(name: string): string {
  const code = `(await import('code/${name}'))`;
  const declared = `typeof import('declared/${name}')`;
  return `${code} satisfies ${declared};
    countParameters(${code}) satisfies ReturnType<typeof countParameters<${declared}>>;`;
}

/** Writes a project that compiles only if each module's inferred types fit its declarations. */
function writeProject(project: string, root: string, modules: readonly string[]): void {
  const assertions = [COUNT_PARAMETERS, ...modules.map(writeAssertions)];
  fs.writeFileSync(path.join(project, 'assertions.mts'), assertions.join('\n'));

  const compilerOptions = {
    allowJs: true,
    typeRoots: [path.dirname(packageFolder('@types/node'))],
    // A mapping with an extension selects exactly that file, even if it has a declaration file.
    paths: {
      'code/*': [path.join(root, '*.mjs')],
      'declared/*': [path.join(root, `*${EXTENSION}`)],
    },
  };
  const config = { extends: path.join(ROOT, 'tsconfig.json'), compilerOptions, include: ['.'] };
  fs.writeFileSync(path.join(project, 'tsconfig.json'), JSON.stringify(config));
}

/**
 * Finds declarations whose export is missing, or has a different type or number of parameters.
 * A type that the compiler can't infer, such as a parameter's without JSDoc, matches anything.
 */
export async function checkDeclarations(root: string, { files }: FileTree): Promise<Problem[]> {
  const modules = files
    .filter((file) => file.startsWith('grader/') && file.endsWith(EXTENSION))
    .map((file) => file.slice(0, -EXTENSION.length));
  const project = fs.mkdtempSync(path.join(os.tmpdir(), 'declarations-'));
  try {
    writeProject(project, root, modules);
    const failures = await runTool('typescript', 'tsc', '-p', project, '--singleThreaded');
    return failures.map(({ text }) => ({
      file: `grader/**/*${EXTENSION}`,
      text: `must match the .mjs files, but the comparison ${text}`,
    }));
  } finally {
    fs.rmSync(project, { recursive: true, force: true });
  }
}
