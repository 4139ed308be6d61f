/** Records the code with which the student reached each step, to tell when they start on it. */
import path from 'node:path';
import type { Lab } from '../../kit/manifest.ts';
import { labFolder } from '../../course/paths.ts';
import { readStepCards } from '../../programs/answers/step-cards.ts';
import { listProgramFiles, readProgramText } from './program-files.ts';
import { createLabRecord } from './lab-record.ts';
import { readStepRecord } from './step-record.ts';
import type { StartEvidence, StepStarts } from '../progress/untouched-steps.ts';
import { Snapshot } from '../../util/snapshot.ts';

/** One line per change, such as `lab1 A2 9f0c41d7`. A step's last line wins. */
const RECORD = createLabRecord('starts.txt', /^(\S+) (\S+) ([\da-f]+)\s*$/);

export const readStarts = ({ id }: Lab): StepStarts => RECORD.read(id);

export const recordStarts = ({ id }: Lab, starts: StepStarts): void => RECORD.save(id, starts);

export function readOwnFiles(
  lab: Lab,
  files = new Snapshot([labFolder(lab)]),
): ReadonlyMap<string, string> {
  const folder = labFolder(lab);
  const own = listProgramFiles(folder, files).filter(
    (file) => !lab.given.includes(path.relative(folder, file)),
  );
  return new Map(own.map((file) => [file, readProgramText(file, files)]));
}

export const readStartEvidence = (lab: Lab, files?: Snapshot): StartEvidence => ({
  cards: readStepCards(lab),
  files: readOwnFiles(lab, files),
  record: readStepRecord(lab.id),
  starts: readStarts(lab),
});
