/**
 * Each mutant (a solution with a planted bug) includes a description of its mistake. This module
 * reads the descriptions for use in hints.
 */
import fs from 'node:fs';
import path from 'node:path';
import { listWrittenNames } from '../../util/list-folder.mjs';
import type { Lab } from '../../kit/manifest.ts';
import type { MutantDeclaration } from '../../kit/mutant.ts';
import { lastStepOf } from '../../kit/scenario.ts';
import type { KnownMistake } from '../progress/similar-mistakes.ts';
import { mutantFolder } from '../../course/paths.ts';
import { readSuite } from '../../engine/parent/scenarios/suite.ts';
import { listPuzzleNames } from './puzzles.ts';

/** A string literal in any kind of quotes. */
const STRING = String.raw`(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|\`(?:[^\`\\]|\\.)*\`)`;

/** Returns the string literals in a field's value: one string, a concatenation, or an array. */
function readStrings(source: string, field: string): string[] {
  const match = new RegExp(String.raw`[{,]\s*${field}:\s*\[?((?:[\s,+]*${STRING})+)`).exec(source);
  const literals = match?.[1]?.match(new RegExp(STRING, 'g')) ?? [];
  return literals.map((text) => text.slice(1, -1).replaceAll(/\\(.)/g, '$1'));
}

/**
 * Parses a mutant's declaration from its original or packaged source. We can't simply import the
 * mutant: that would run its dependencies, which may be student code, and the bundled commands
 * can't load TypeScript. In the result, `killers` lists the scenarios that catch the bug.
 */
export function parseDeclaration(source: string): Omit<MutantDeclaration, 'bug'> | undefined {
  const code = source.replaceAll(/^\s*\/\/.*$/gm, '');
  const fields = code.slice(Math.max(0, code.search(/[{,]\s*mistake:/)));
  const mistake = readStrings(fields, 'mistake').join('');
  const [first, ...others] = readStrings(fields, 'killers');
  const [rule] = readStrings(fields, 'rule');
  return mistake && first && rule ? { mistake, killers: [first, ...others], rule } : undefined;
}

/** Reads only the course's mutants, because those in an instructor's suite are private. */
export async function readKnownMistakes(lab: Lab): Promise<KnownMistake[]> {
  const folder = mutantFolder(lab);
  const files = fs.existsSync(folder) ? listWrittenNames(folder).toSorted() : [];
  const suite = await readSuite(lab);
  const puzzles = listPuzzleNames(lab);
  return files
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => {
      const declaration = parseDeclaration(fs.readFileSync(path.join(folder, file), 'utf8'));
      const killer = suite.find(({ id }) => id === declaration?.killers[0]);
      if (!declaration || !killer || killer.loadError !== undefined) return [];
      const name = path.basename(file, '.ts');
      // A puzzle is a mutant that students can debug as an exercise.
      const puzzle = puzzles.includes(name) && { puzzle: name };
      return [{ ...declaration, step: lastStepOf(killer.scenario), ...puzzle }];
    });
}
