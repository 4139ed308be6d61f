/** The JSON format of a saved failure, which grading writes and `npm run replay` reads. */
import * as z from 'zod';
import type { ReplayResult } from '../../protocol/messages.ts';
import { BaseSchema } from '../submission/base-names.ts';
import { PlainSchema, ScriptSchema } from '../../protocol/script-schema.ts';

/** The version of the format below. Raise it when an older file would be misread. */
export const SAVED_FAILURE_VERSION = 1;

export const FileSchema = z.object({
  format: z.literal('partial-failure/capsule'),
  version: z.literal(SAVED_FAILURE_VERSION),
  /** The `SEED_FORMAT_VERSION` that is part of every seed, as opposed to the package version. */
  course: z.string(),
  /** The package version that saved the file. Absent in files from 1.0.0. */
  release: z.string().optional(),
  lab: z.string(),
  scenario: z.string(),
  title: z.string(),
  note: z.string(), // The lecture note that covers the scenario.
  points: z.number(),
  seed: z.object({ number: z.int(), text: z.string() }),
  /** The names of the scenario's cases that the seed ran. */
  cases: z.array(z.string()).readonly().optional(),
  /** The path of the graded index.ts, relative to the workspace. */
  entry: z.string(),
  /** The program was graded with `--like-node`, which allows npm packages and Node's APIs. */
  isLikeNode: z.boolean().optional(),
  /** The `--base` option, which selects the code for the labs that this lab depends on. */
  base: BaseSchema.optional(),
  /** The folder of the suite that found the failure, whose rules apply to the replay. */
  suite: z.string().optional(),
  rules: z.array(z.string()).readonly(), // The IDs of all the rules to check during the replay.
  options: z.record(z.string(), PlainSchema),
  rule: z.string(), // The ID of the violated rule.
  digest: z.string(), // A hash of the whole run.
  /** The number of external inputs: faults, calls, and what happened to datagrams. */
  decisions: z.number(),
  marks: z.array(z.number()).readonly(), // A hash of each event in the run.
  /** The scenario's nodes that this run omits. This release always writes an empty list. */
  removedNodes: z.array(z.string()).readonly().default([]),
  /** The run hasn't been shrunk (minimized) yet, because the report didn't show this failure. */
  isUnshrunk: z.boolean().optional(),
  /** The run can't be shrunk, because its rule judges the whole scenario. */
  isWholeRun: z.boolean().optional(),
  /** The run's recorded inputs and faults, including what happened to each datagram. */
  script: ScriptSchema,
});

/** A saved failure: everything needed to replay a failing run without its scenario. */
export type SavedFailure = Omit<z.infer<typeof FileSchema>, 'format' | 'version' | 'course'>;

/** The result of replaying a saved failure against the current code. */
export type RecheckedFailure = {
  readonly savedFailure: SavedFailure;
  /** Undefined if the replay ran out of time or the grader couldn't run it. */
  readonly replay: ReplayResult | undefined;
  readonly hasGraderFailed: boolean;
};
