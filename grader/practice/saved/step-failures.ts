/** Keeps what was reported about each failed step, since a lab's report covers only one grade. */
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { GRADES_FOLDER } from '../../course/paths.ts';
import { writeFileAtomic } from '../../util/write-file-atomic.ts';
import type { GradeReport } from './grade-reports.ts';
import { parseStoredJson, prepareToOverwrite, readStored } from './stored-file.ts';

const ProofRowSchema = z.object({
  at: z.number(),
  node: z.string(),
  text: z.string(),
  place: z.string().optional(),
});

const FailureSchema = z.object({
  step: z.string(),
  scenario: z.string(),
  text: z.string().optional(),
  proof: z.array(ProofRowSchema).readonly(),
  replay: z.string().optional(),
});
export type StepFailure = z.infer<typeof FailureSchema>;

const parseFailures = (text: string): StepFailure[] =>
  parseStoredJson(text, {
    what: 'a list of failures',
    version: 1,
    schema: z.object({ failures: z.array(FailureSchema) }),
    matches: (fields) => 'version' in fields,
  }).failures;

const findFile = (lab: string): string => path.join(GRADES_FOLDER, `${lab}.failures.json`);

/** Lists a report's failures, and then the saved ones that it didn't grade again. */
export function listStepFailures({ lab, scenarios, failures = [] }: GradeReport): StepFailure[] {
  const graded = scenarios.filter(({ verdict }) => verdict !== 'broken');
  const latest = failures
    .flatMap(({ scenario }) => graded.find(({ id }) => id === scenario) ?? [])
    .flatMap(({ id, steps, failure: { text, proof = [], replay } = {} }) =>
      steps.map((step) => ({ step, scenario: id, text, proof, replay })),
    );
  const isRegraded = ({ step, scenario }: StepFailure): boolean =>
    graded.some(({ id, steps }) => id === scenario && steps.includes(step));
  const earlier = readStored(findFile(lab), parseFailures) ?? [];
  return [...latest, ...earlier.filter((failure) => !isRegraded(failure))];
}

/** @throws any file system error */
export function saveStepFailures(report: GradeReport): void {
  const file = findFile(report.lab);
  if (!prepareToOverwrite(file, parseFailures)) return;
  const failures = listStepFailures(report);
  if (failures.length === 0) fs.rmSync(file, { force: true });
  else writeFileAtomic(file, `${JSON.stringify({ version: 1, failures }, undefined, 2)}\n`);
}
