/** The newest release's submissions, and the verdicts that its grader gave them. */
import fs from 'node:fs';
import path from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import type { GradingPlan, Verdicts } from './grade-plan.ts';

export type RecordedScores = {
  readonly release: string;
  readonly labs: readonly { id: string; plan: GradingPlan; verdicts: Verdicts }[];
};

const FILE = path.join(import.meta.dirname, 'recorded-scores.json.br');

export const readRecordedScores = (): RecordedScores =>
  JSON.parse(brotliDecompressSync(fs.readFileSync(FILE)).toString());

export const writeRecordedScores = (scores: RecordedScores): void =>
  fs.writeFileSync(FILE, brotliCompressSync(JSON.stringify(scores)));
