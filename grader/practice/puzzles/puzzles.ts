/** Lists, creates and grades puzzles: mutants (solutions with one bug) for students to debug. */
import fs from 'node:fs';
import path from 'node:path';
import type { MutantDeclaration } from '../../kit/mutant.ts';
import { finishGrade, grade, openLabPool, type Grade } from '../../engine/parent/grade.ts';
import { loadMutants, type Mutant } from '../../programs/implementations.ts';
import { listDependencyLabs } from '../../engine/parent/submission/dependency-labs.ts';
import { readCourseSources } from '../../course/course-sources.ts';
import { labFolder, mutantFolder, PUZZLES_FOLDER, solutionFolder } from '../../course/paths.ts';
import { addToRecord, readRecord } from '../saved/record-file.ts';
import type { LabKit } from '../../kit/lab-kit.ts';
import {
  hideLaterParts,
  obfuscate,
  toScriptName,
  type PartialPuzzle,
  type ShownProgram,
} from './hide-later-parts.ts';
import { listIndexImports, makePuzzle, type Puzzle, type SourceFiles } from './puzzle-source.ts';
import { chooseVisibility, findPartsUpTo } from './shown-files.ts';
import type { Lab, Part } from '../../kit/manifest.ts';
import { renameWithRetry } from '../../util/rename-with-retry.mjs';
import { findPuzzleList } from './puzzle-parts.ts';

export type NamedPuzzle = PartialPuzzle & {
  /** The mutant's name, which gives the bug away. */
  readonly name: string;
  readonly declaration: MutantDeclaration;
  /** The scenarios that the bug causes to fail, in the puzzle's part and its prerequisites. */
  readonly failingScenarios: readonly string[];
};

/** Has one line per solved puzzle, such as `lab3 a6-impatient`. */
const SOLVED = 'fix/solved.txt';

/** Reads the solution, replacing each `export *` barrel file with the file that it re-exports. */
function readSolution(lab: Lab): SourceFiles {
  const allFiles = readCourseSources(solutionFolder(lab));
  const sources = new Map([...allFiles].filter(([file]) => /^(?!index\.).*\.ts$/.test(file)));
  for (const [file, text] of sources) {
    const [, target] = /^export \* from '\.\/(.+)';$/m.exec(text) ?? [];
    if (target === undefined) continue;
    sources.set(file, allFiles.get(target) ?? '');
    sources.delete(target);
    for (const [importer, code] of sources)
      sources.set(importer, code.replaceAll(` from './${target}'`, ` from './${file}'`));
  }
  return sources;
}

/**
 * Lists the mutants that are puzzles, in an order that reveals nothing. Students' copies are stored
 * by number, so new puzzles must not be inserted between existing ones.
 */
export function listPuzzleNames(lab: Lab): string[] {
  const file = findPuzzleList(lab);
  return fs.existsSync(file) ? (fs.readFileSync(file, 'utf8').match(/\S+/g) ?? []) : [];
}

/** For an independent part, drops the other parts' solution files. Starter files replace them. */
function chooseFiles(solution: SourceFiles, { parts }: Lab, part: Part): SourceFiles {
  if (!part.independent) return solution;
  const otherFiles = parts.flatMap((other) => (other === part ? [] : other.files));
  return new Map([...solution].filter(([file]) => !otherFiles.includes(file)));
}

type Candidate = { readonly mutant: Mutant; readonly part: Part; readonly puzzle: Puzzle };

/** Lists the mutants that can become puzzles, by part. `index` is the text of `index.ts`. */
async function listCandidates(lab: Lab, index: string): Promise<Candidate[]> {
  const solution = readSolution(lab);
  const loaded = await loadMutants(lab);
  const sources = readCourseSources(mutantFolder(lab));
  const mutants = listPuzzleNames(lab).flatMap((name) => loaded.filter((m) => m.name === name));
  // `killers` lists the scenarios that catch a mutant. The first one determines its part.
  const candidates = lab.parts.flatMap((part) =>
    mutants
      .filter(({ declaration }) => part.scenarios.includes(declaration.killers[0]))
      .map(async (mutant) => {
        const files = chooseFiles(solution, lab, part);
        const text = sources.get(`${mutant.name}.ts`) ?? '';
        const puzzle = await makePuzzle(files, text, index, lab.puzzleExports);
        return puzzle ? [{ mutant, part, puzzle }] : [];
      }),
  );
  return (await Promise.all(candidates)).flat();
}

/**
 * Lists the puzzles for `parts`, in order. What a puzzle shows depends only on its own part, so its
 * contents and position don't change when a student passes another part.
 */
export async function listPuzzles(lab: Lab, parts: readonly Part[]): Promise<NamedPuzzle[]> {
  const index = fs.readFileSync(path.join(labFolder(lab), 'index.ts'), 'utf8');
  const candidates = await listCandidates(lab, index);
  const puzzles = parts.flatMap((part) => {
    const shownParts = findPartsUpTo(lab, part);
    const shown: ShownProgram = {
      visibilityOf: (file) => chooseVisibility(lab, part, file),
      parts: shownParts.map(({ id }) => id),
      methods: new Set(
        candidates
          .filter((other) => shownParts.includes(other.part))
          .map(({ puzzle }) => `${puzzle.place.file}#${puzzle.functionName}`),
      ),
      indexImports: listIndexImports(index),
    };
    return candidates
      .filter((other) => other.part === part)
      .map(async ({ puzzle, mutant: { name, declaration } }) => {
        const trimmed = await hideLaterParts(puzzle, shown);
        const failingScenarios = declaration.killers.filter((id) =>
          shownParts.some(({ scenarios }) => scenarios.includes(id)),
        );
        return trimmed ? [{ ...trimmed, name, declaration, failingScenarios }] : [];
      });
  });
  return (await Promise.all(puzzles)).flat();
}

/** Creates the student's copy if needed, and returns its folder. Hidden code goes in `rest/`. */
export async function createPuzzleCopy(
  target: string,
  name: string,
  { files, hidden }: PartialPuzzle,
): Promise<string> {
  const folder = path.join(PUZZLES_FOLDER, target, name);
  if (fs.existsSync(folder)) return folder;
  const unfinished = `${folder}.part`;
  fs.rmSync(unfinished, { recursive: true, force: true });
  fs.mkdirSync(path.join(unfinished, 'rest'), { recursive: true });
  for (const [file, text] of files) fs.writeFileSync(path.join(unfinished, file), text);
  for (const [file, text] of hidden)
    fs.writeFileSync(path.join(unfinished, 'rest', toScriptName(file)), await obfuscate(text));
  // Rename last, so that an interrupted command can't leave an incomplete copy.
  renameWithRetry(unfinished, folder);
  return folder;
}

/** Grades the student's copy on the scenarios that expose the bug, without saving the results. */
export async function gradePuzzle(
  lab: Lab,
  kit: LabKit,
  folder: string,
  { failingScenarios }: NamedPuzzle,
): Promise<Grade> {
  const { workers, suite } = await openLabPool(lab);
  const scenarios = suite.filter(({ id }) => failingScenarios.includes(id));
  const entry = path.join(folder, 'index.ts');
  try {
    const base = listDependencyLabs(lab).length > 0 ? ({ base: 'solution' } as const) : {};
    const options = { target: { lab }, entry, shrinkWith: kit, ...base };
    return await finishGrade(grade(options, { workers, suite: scenarios }));
  } finally {
    workers.end();
  }
}

export function readSolvedPuzzles(lab: Lab): ReadonlySet<string> {
  const lines = readRecord(SOLVED, /^lab\d+ \S+$/).filter((line) => line.startsWith(`${lab.id} `));
  return new Set(lines.map((line) => line.slice(lab.id.length + 1)));
}

export function recordSolvedPuzzle(lab: Lab, { name }: NamedPuzzle): void {
  if (!readSolvedPuzzles(lab).has(name)) addToRecord(SOLVED, [`${lab.id} ${name}`]);
}
