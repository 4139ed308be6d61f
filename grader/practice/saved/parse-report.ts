/** Parses a JSON report from any release, as printed by `--json` or saved in `.grades`. */
import * as z from 'zod';
import { toCurrentRuleId } from './renamed-rules.ts';
import { parseStoredJson } from './stored-file.ts';
import type { Lab } from '../../kit/manifest.ts';

const Failure = z.looseObject({
  rule: z.string().optional(),
  capsule: z.string().optional(), // The path of the saved failure.
  digest: z.string().optional(), // The failing run's hash, which `seed.digest` repeats.
  seed: z.looseObject({ number: z.int().positive(), digest: z.string().optional() }).optional(),
});

const SourceError = z.looseObject({
  file: z.string(),
  line: z.int(),
  column: z.int(),
  message: z.string(),
  source: z.string(),
});

/** The fields that the course reads back from a report. */
const StoredReport = z.looseObject({
  lab: z.string(),
  /** Absent in reports from the first release. */
  course: z.string().optional(),
  node: z.string().optional(),
  score: z.number(),
  of: z.number(),
  parts: z.array(z.looseObject({ part: z.string(), score: z.number() })).default([]),
  scenarios: z.array(
    z.looseObject({
      id: z.string(),
      steps: z.array(z.string()).default([]),
      verdict: z.string(),
      score: z.number(),
      seeds: z.looseObject({ asked: z.int().nonnegative() }),
      digests: z.string().optional(),
      failure: Failure.optional(),
    }),
  ),
  failures: z
    .array(
      z.looseObject({ scenario: z.string(), step: z.string(), earlierStep: z.string().optional() }),
    )
    .optional(),
  sourceErrors: z.array(SourceError).optional(),
});
export type StoredReport = z.infer<typeof StoredReport>;

/** Parses a report, using `labs` to update renamed rule IDs. @throws StoredFileError */
export function parseReport(text: string, labs: readonly Lab[]): StoredReport {
  const report = parseStoredJson(text, {
    what: 'a report',
    version: 1,
    schema: StoredReport,
    matches: (fields) => 'lab' in fields || 'version' in fields,
  });
  for (const { failure } of report.scenarios) {
    if (failure?.rule !== undefined) failure.rule = toCurrentRuleId(labs, report.lab, failure.rule);
    if (failure?.seed) failure.seed.digest ??= failure.digest;
  }
  return report;
}
