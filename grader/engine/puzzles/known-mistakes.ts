/** Reads the mistakes that a lab's mutants declare, for use in hints. */
import fs from 'node:fs';
import path from 'node:path';
import type { Lab } from '../../kit/manifest.ts';
import type { MutantDeclaration } from '../../kit/mutant.ts';
import { lastStepOf } from '../../kit/scenario.ts';
import type { KnownMistake } from '../grading/similar-mistakes.ts';
import { mutantFolder } from '../paths.ts';
import { readSuite } from '../suites/suite.ts';
import { listPuzzleNames } from './puzzles.ts';

const TEXT = String.raw`(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|\`(?:[^\`\\]|\\.)*\`)`;

/** Returns the string literals in a field's value: one string, a concatenation, or an array. */
function readStrings(source: string, field: string): string[] {
  const found = new RegExp(String.raw`[{,]\s*${field}:\s*\[?((?:[\s,+]*${TEXT})+)`).exec(source);
  const texts = found?.[1]?.match(new RegExp(TEXT, 'g')) ?? [];
  return texts.map((text) => text.slice(1, -1).replaceAll(/\\(.)/g, '$1'));
}

/**
 * Parses a mutant's declaration from its source, packed or not. Importing it would run the labs it
 * depends on, which may be student code, and would need a loader that bundled commands lack.
 */
export function parseDeclaration(source: string): Omit<MutantDeclaration, 'bug'> | undefined {
  const code = source.replaceAll(/^\s*\/\/.*$/gm, '');
  const declared = code.slice(Math.max(0, code.search(/[{,]\s*mistake:/)));
  const mistake = readStrings(declared, 'mistake').join('');
  const [first, ...others] = readStrings(declared, 'killers');
  const [rule] = readStrings(declared, 'rule');
  return mistake && first && rule ? { mistake, killers: [first, ...others], rule } : undefined;
}

/** Reads only the course's mutants, because those in an instructor's suite are private. */
export async function readKnownMistakes(lab: Lab): Promise<KnownMistake[]> {
  const folder = mutantFolder(lab);
  const files = fs.existsSync(folder) ? fs.readdirSync(folder).toSorted() : [];
  const suite = await readSuite(lab);
  const puzzles = listPuzzleNames(lab);
  return files
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => {
      const declared = parseDeclaration(fs.readFileSync(path.join(folder, file), 'utf8'));
      const killer = suite.find(({ id }) => id === declared?.killers[0]);
      if (!declared || !killer || killer.loadError !== undefined) return [];
      const name = path.basename(file, '.ts');
      const puzzle = puzzles.includes(name) && { puzzle: name };
      return [{ ...declared, step: lastStepOf(killer.scenario), ...puzzle }];
    });
}
