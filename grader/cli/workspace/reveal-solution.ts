/** Adds a lab's solution to the workspace when the student passes the lab or asks for it. */
import fs from 'node:fs';
import path from 'node:path';
import { hasSolution, readCourseSources } from '../../course/course-sources.ts';
import { HANDOUT } from '../../course/install/handout.ts';
import { listWrittenNames } from '../../util/list-folder.mjs';
import { solutionFolder, WORKSPACE } from '../../course/paths.ts';
import { readStepRecord } from '../../practice/saved/step-record.ts';
import { addNotice } from '../../practice/saved/stored-file.ts';
import { describeWriteError } from '../../util/write-errors.ts';
import type { Lab } from '../../labs/index.ts';

export const revealedFolder = ({ folder }: Lab): string =>
  path.join(WORKSPACE, 'solutions', folder);

/** Whether a file in `solutions/` is something that a page links to, such as a picture. */
export const isAttachment = (file: string): boolean => !/\.([cm]?[jt]s|md)$/.test(file);

function copyAttachments(lab: Lab): void {
  for (const name of listWrittenNames(solutionFolder(lab), { recursive: true })) {
    const packed = path.join(solutionFolder(lab), name);
    const copy = path.join(revealedFolder(lab), name);
    if (!isAttachment(name) || fs.existsSync(copy) || !fs.statSync(packed).isFile()) continue;
    fs.mkdirSync(path.dirname(copy), { recursive: true });
    fs.copyFileSync(packed, copy);
  }
}

/** Writes any missing solution files. Returns the names of existing files that differ. */
export function revealSolution(lab: Lab): string[] {
  const differing: string[] = [];
  fs.mkdirSync(revealedFolder(lab), { recursive: true });
  copyAttachments(lab);
  for (const [name, text] of readCourseSources(solutionFolder(lab))) {
    const file = path.join(revealedFolder(lab), name);
    if (!fs.existsSync(file)) fs.writeFileSync(file, text);
    else if (fs.readFileSync(file, 'utf8') !== text) differing.push(name);
  }
  return differing;
}

/** A lab that an instructor has added may have no debrief. */
export const pointToDebrief = (lab: Lab): string =>
  fs.existsSync(path.join(revealedFolder(lab), 'DEBRIEF.md')) ? ' Start with its DEBRIEF.md.' : '';

function isPassed(lab: Lab): boolean {
  const record = readStepRecord(lab.id);
  const steps = lab.parts.flatMap((part) => (part.challenge ? [] : part.steps));
  return steps.every(({ id }) => record.get(id) === 'complete' || lab.ungradedSteps?.includes(id));
}

/**
 * Reveals the solution if the student has passed the lab. Call this after grading. The student is
 * notified when the command exits.
 */
export function revealIfPassed(lab: Lab): void {
  const folder = revealedFolder(lab);
  if (!HANDOUT || !hasSolution(lab) || fs.existsSync(folder) || !isPassed(lab)) return;
  try {
    revealSolution(lab);
    addNotice(folder, `now contains the reference solution.${pointToDebrief(lab)}`);
  } catch (error) {
    const why = describeWriteError(error);
    addNotice(folder, `cannot be written: ${why}. Fix that, then run: npm run solution ${lab.id}`);
  }
}
