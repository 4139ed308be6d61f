/** Implements `npm run suite new`, which creates a custom suite from a template. */
import fs from 'node:fs';
import path from 'node:path';
import { toPosixPath } from '../util/to-posix-path.ts';
import {
  displayPath,
  gradingFolder,
  mutantFolder,
  packageFolder,
  ROOT,
  suiteFolder,
} from '../course/paths.ts';
import { UsageError } from '../util/usage-error.ts';
import type { Lab } from '../kit/manifest.ts';
import { readCourseSource } from '../course/course-sources.ts';
import { HANDOUT } from '../course/install/handout.ts';
import { listWrittenNames } from '../util/list-folder.mjs';

/** Rewrites a course file's relative imports as `#course/` imports, for use outside the course. */
function rewriteImports(file: string, text = fs.readFileSync(file, 'utf8')): string {
  return text.replaceAll(
    /(?<= from ')\.[^']+/g,
    (specifier) =>
      `#course/${toPosixPath(path.relative(ROOT, path.resolve(path.dirname(file), specifier)))}`,
  );
}

/** Writes a tsconfig.json that lets the compiler and editors find the course. */
export function writeCompilerOptions(folder: string, references: readonly string[] = []): void {
  const coursePath = toPosixPath(path.relative(folder, ROOT)) || '.';
  const { imports } = JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as {
    imports: Record<string, string>;
  };
  const paths = Object.fromEntries(
    Object.entries(imports).map(([name, file]) => [name, [`${coursePath}/${file.slice(2)}`]]),
  );
  const options = {
    extends: `${coursePath}/tsconfig.json`,
    compilerOptions: {
      module: 'esnext',
      moduleResolution: 'bundler',
      paths: {
        ...paths,
        vitest: [`./${toPosixPath(path.relative(folder, packageFolder('vitest')))}`],
      },
      typeRoots: [toPosixPath(path.relative(folder, path.dirname(packageFolder('@types/node'))))],
    },
    include: ['**/*.ts'],
    // Exclude reference programs: they import files that are only supplied during grading.
    exclude: references,
  };
  fs.writeFileSync(
    path.join(folder, 'tsconfig.json'),
    `${JSON.stringify(options, undefined, 2)}\n`,
  );
}

const generateManifest = (lab: Lab, part: string, id: string, withCourse = false): string =>
  `import { defineSuite } from '#kit/suite';

export default defineSuite({
  lab: '${lab.id}',
  // Whether the lab's built-in scenarios count too.
  withCourse: ${withCourse},
  // The files in scenarios/, grouped by the lab part that they belong to.
  parts: { ${part}: ['${id}'] },
  // What a report reveals about a scenario: 'everything', only its 'claim', or 'nothing'.
  shows: 'everything',
});
`;

/**
 * Whether a student is creating the suite. We assume so in a student's copy of the course
 * (`HANDOUT`), and in labs that provide starter files for writing rules.
 */
export const isForStudent = ({ example }: Lab): boolean =>
  HANDOUT !== undefined || example.start !== undefined;

type SuiteFile = readonly [name: string, text: string];

const readFolder = (folder: string): SuiteFile[] =>
  listWrittenNames(folder, { recursive: true })
    .filter((name) => name.endsWith('.ts'))
    .toSorted()
    .map((name) => [toPosixPath(name), rewriteImports(path.join(folder, name))]);

/** Returns the lab's example scenario, any starter files, and a mutant that fails the scenario. */
function listExampleFiles(lab: Lab): SuiteFile[] {
  const { scenario, mutant, start: starterDir } = lab.example;
  const file = path.join(suiteFolder(lab), `${scenario}.ts`);
  const files: SuiteFile[] = [
    [`scenarios/${scenario}.ts`, rewriteImports(file, readCourseSource(file))],
    ...(starterDir === undefined ? [] : readFolder(path.join(gradingFolder(lab), starterDir))),
  ];
  // A student copy has no readable solution, and a mutant (a buggy solution) would reveal it.
  const mutantFile = path.join(mutantFolder(lab), `${mutant}.ts`);
  if (HANDOUT || mutant === undefined || !fs.existsSync(mutantFile)) return files;
  const source = rewriteImports(mutantFile);
  const killers = `killers: ['${scenario}']`; // The scenarios that the mutant must fail.
  return [...files, [`mutants/${mutant}.ts`, source.replace(/killers: \[[^\]]*\]/, killers)]];
}

/** Writes an instructor's first suite, which adds one test to the built-in ones. */
export function writeAddOnSuite(lab: Lab, folder: string): readonly string[] {
  const file = path.join(gradingFolder(lab), 'first-test.ts');
  // A lab that an instructor has added may have no such template.
  if (!fs.existsSync(file)) return writeStandaloneSuite(lab, folder);
  const text = fs.readFileSync(file, 'utf8');
  return writeFiles(folder, [
    ['lab.ts', generateManifest(lab, 'B', 'first-test', true)],
    ['scenarios/first-test.ts', text],
  ]);
}

/**
 * Writes a standalone suite with one of the lab's scenarios. Except in a student's copy of the
 * course, the suite also gets a buggy program that fails the scenario.
 */
export function writeStandaloneSuite(lab: Lab, folder: string): readonly string[] {
  const { scenario } = lab.example;
  const part = lab.parts.find(({ scenarios }) => scenarios.includes(scenario));
  if (!part) throw new Error(`${gradingFolder(lab)} has no example for a suite`);
  return writeFiles(folder, [
    ['lab.ts', generateManifest(lab, part.id, scenario)],
    ...listExampleFiles(lab),
  ]);
}

function writeFiles(folder: string, files: readonly SuiteFile[]): readonly string[] {
  const stats = fs.statSync(folder, { throwIfNoEntry: false });
  if (stats && (!stats.isDirectory() || listWrittenNames(folder).length > 0))
    throw new UsageError(`${displayPath(folder) || '.'} is not empty. Choose a new folder.`);
  const textByName = new Map(files);
  for (const [name, text] of textByName) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), text);
  }
  writeCompilerOptions(folder);
  return [...textByName.keys(), 'tsconfig.json'];
}
