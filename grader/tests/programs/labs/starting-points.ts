import fs from 'node:fs';
import path from 'node:path';
import { labFolder, ROOT } from '../../../course/paths.ts';
import type { Lab } from '../../../labs/index.ts';

/** Lists a lab's starting points: programs that are complete up to, but not including, a step. */
export function startingPoints(lab: Lab): { name: string; step: string; entry: string }[] {
  const folder = `grader/labs/${lab.folder}/starting-points`;
  return fs
    .readdirSync(path.join(ROOT, folder))
    .toSorted()
    .map((file) => ({
      name: file,
      step: file.slice(0, 2).toUpperCase(),
      entry: `${folder}/${file}`,
    }));
}

/**
 * The entry file of the lab's skeleton. If a student has started the lab in this clone, falls back
 * to the equivalent starting point.
 */
export function skeletonOf(lab: Lab): string {
  const files = lab.parts.flatMap((part) =>
    part.files.map((file) => path.join(labFolder(lab), file)),
  );
  const untouched = files.every((file) => /\btodo\('/.test(fs.readFileSync(file, 'utf8')));
  const first = startingPoints(lab)[0];
  if (!first) throw new Error(`${lab.id} has no starting points`);
  return untouched ? path.join(labFolder(lab), 'index.ts') : path.join(ROOT, first.entry);
}
