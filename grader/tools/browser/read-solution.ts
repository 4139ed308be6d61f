import fs from 'node:fs';
import path from 'node:path';
import { solutionFolder } from '../../course/paths.ts';
import { listLabFiles } from '../../engine/parent/submission/dependency-labs.ts';
import type { Lab } from '../../kit/manifest.ts';

/** Reads a lab's solution as if a student had written it, keyed by paths under `labs/`. */
export function readSolution(lab: Lab): Readonly<Record<string, string>> {
  const folder = solutionFolder(lab);
  const isWritten = (name: string) =>
    name.endsWith('.ts') && !listLabFiles(lab).files.includes(name);
  const read = (name: string) => fs.readFileSync(path.join(folder, name), 'utf8');
  const names = fs.readdirSync(folder).filter(isWritten);
  return Object.fromEntries(names.map((name) => [`labs/${lab.folder}/${name}`, read(name)]));
}
