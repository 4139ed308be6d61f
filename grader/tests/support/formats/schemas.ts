/**
 * Each platform's result schema, based on its documentation rather than on our output. Unknown
 * fields are rejected if the platform documents a complete list.
 */
import { z } from 'zod';

/** Gradescope, "Autograder Specifications", output format. */
const visibility = z.enum(['hidden', 'after_due_date', 'after_published', 'visible']);
const textFormat = z.enum(['text', 'html', 'simple_format', 'md', 'ansi']);
export const Gradescope = z
  .strictObject({
    score: z.number().optional(),
    execution_time: z.number().optional(),
    output: z.string().optional(),
    output_format: textFormat.optional(),
    test_output_format: textFormat.optional(),
    test_name_format: textFormat.optional(),
    visibility: visibility.optional(),
    stdout_visibility: visibility.optional(),
    extra_data: z.record(z.string(), z.unknown()).optional(),
    tests: z
      .array(
        z.strictObject({
          score: z.number().optional(),
          max_score: z.number().optional(),
          status: z.enum(['passed', 'failed']).optional(),
          name: z.string().optional(),
          name_format: textFormat.optional(),
          number: z.string().optional(),
          output: z.string().optional(),
          output_format: textFormat.optional(),
          tags: z.array(z.string()).optional(),
          visibility: visibility.optional(),
          extra_data: z.record(z.string(), z.unknown()).optional(),
        }),
      )
      .optional(),
    leaderboard: z
      .array(
        z.strictObject({
          name: z.string(),
          value: z.union([z.number(), z.string()]),
          order: z.literal('asc').optional(),
        }),
      )
      .optional(),
  })
  .refine(({ score, tests }) => score !== undefined || tests?.every((one) => 'score' in one));

/** Classroom 50, "Advanced Autograding", the `result.json` contract. */
const url = z.url();
const sum = (all: readonly number[]): number => all.reduce((total, one) => total + one, 0);
export const Classroom50 = z
  .looseObject({
    schema: z.literal('classroom50/result/v1'),
    classroom: z.string().min(1),
    assignment: z.string().min(1),
    submission: z.string().min(1),
    commit: url,
    release: url,
    review: url,
    datetime: z.string().regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/),
    score: z.int(),
    'max-score': z.int(),
    tests: z.array(
      z.looseObject({
        'test-name': z.string(),
        passed: z.boolean(),
        score: z.int(),
        'max-score': z.int(),
      }),
    ),
  })
  .refine((one) => one.score === sum(one.tests.map(({ score }) => score)))
  .refine((one) => one['max-score'] === sum(one.tests.map((test) => test['max-score'])));

/** PrairieLearn, "External grading", grading results. */
export const PrairieLearn = z
  .looseObject({
    gradable: z.boolean().default(true),
    score: z.number().min(0).max(1).optional(),
    message: z.string().optional(),
    output: z.string().optional(),
    tests: z
      .array(
        z.looseObject({
          name: z.string(),
          description: z.string().optional(),
          points: z.number(),
          max_points: z.number(),
          message: z.string().optional(),
          output: z.string().optional(),
        }),
      )
      .optional(),
  })
  .refine(({ gradable, score }) => !gradable || score !== undefined);

/** Common Test Report Format, `ctrf.schema.json`: the fields that it requires, and those we use. */
export const Ctrf = z.strictObject({
  reportFormat: z.literal('CTRF'),
  specVersion: z.string().regex(/^\d+\.\d+\.\d+$/),
  results: z.strictObject({
    tool: z.strictObject({ name: z.string().min(1), version: z.string().optional() }),
    summary: z.strictObject({
      tests: z.int(),
      passed: z.int(),
      failed: z.int(),
      skipped: z.int(),
      pending: z.int(),
      other: z.int(),
      start: z.int(),
      stop: z.int(),
      extra: z.record(z.string(), z.unknown()).optional(),
    }),
    tests: z.array(
      z.strictObject({
        name: z.string().min(1),
        status: z.enum(['passed', 'failed', 'skipped', 'pending', 'other']),
        duration: z.int(),
        suite: z.array(z.string()).min(1).optional(),
        message: z.string().optional(),
      }),
    ),
  }),
});
