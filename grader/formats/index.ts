/** The report formats, each with the function that renders it. */
import { writeClassroom50 } from './classroom50.ts';
import { writeCsv } from './csv.ts';
import { writeCtrf } from './ctrf.ts';
import { writeAnnotations } from './github.ts';
import { writeGradescope } from './gradescope.ts';
import { writeJunit } from './junit.ts';
import { writePrairieLearn } from './prairielearn.ts';
import { toJson, type ReportWriter } from './results.ts';

export const FORMATS = {
  json: (report) => toJson(report),
  gradescope: writeGradescope,
  classroom50: writeClassroom50,
  prairielearn: writePrairieLearn,
  junit: writeJunit,
  ctrf: writeCtrf,
  github: writeAnnotations,
  csv: writeCsv,
} as const satisfies Readonly<Record<string, ReportWriter>>;

export type Format = keyof typeof FORMATS;
export const FORMAT_NAMES = Object.keys(FORMATS) as readonly Format[];
