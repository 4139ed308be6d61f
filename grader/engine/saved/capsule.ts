import path from 'node:path';
import * as z from 'zod';
import type { ReplayResult } from '../host/protocol.ts';
import { BaseSchema } from '../programs/lower-labs.ts';
import { PlainSchema, ScriptSchema } from '../run/script-schema.ts';
import { readCourseVersion } from './course-release.ts';
import { toPresentRuleId } from './renamed-rules.ts';
import { parseStoredJson, readStoredText, StoredFileError } from './stored-file.ts';
import { COURSE_VERSION } from '../base/seeds.ts';
import type { Lab } from '../../kit/manifest.ts';

/** The version of the format below. Raise it when an older capsule would be misread. */
export const CAPSULE_VERSION = 1;

const CapsuleFile = z.object({
  format: z.literal('partial-failure/capsule'),
  version: z.literal(CAPSULE_VERSION),
  course: z.string(),
  /** The version of the package that has saved it; 1.0.0 did not write this. */
  release: z.string().optional(),
  lab: z.string(),
  scenario: z.string(),
  title: z.string(),
  /** The note to read. */
  note: z.string(),
  points: z.number(),
  seed: z.object({ number: z.int(), text: z.string() }),
  /** The index.ts that was graded, from the repository's folder. */
  entry: z.string(),
  /** It was graded with `--like-node`. */
  isLikeNode: z.boolean().optional(),
  /** What was asked to stand below it. */
  base: BaseSchema.optional(),
  /** The folder of the suite that has found it, and whose rules judge it. */
  suite: z.string().optional(),
  rules: z.array(z.string()).readonly(),
  options: z.record(z.string(), PlainSchema),
  /** Which rule it breaks. */
  rule: z.string(),
  digest: z.string(),
  decisions: z.number(),
  /** A number for each event of the run. */
  marks: z.array(z.number()).readonly(),
  /** Nodes of the scenario that the run does without. */
  removedNodes: z.array(z.string()).readonly().default([]),
  /** The grade did not show it, and has not searched for a shorter run. */
  isUnshrunk: z.boolean().optional(),
  /** What was done to the world, and when; and what became of each datagram. */
  script: ScriptSchema,
});

/** A failing run as its decisions: enough to run it again without the scenario that found it. */
export type Capsule = Omit<z.infer<typeof CapsuleFile>, 'format' | 'version' | 'course'>;

/** A capsule that cannot be replayed: what is wrong with it, and what to do. */
export class CapsuleError extends Error {}

const GRADE_AGAIN = 'Grade again: if the scenario fails, its failure is saved again.';

/**
 * @param labs give the present ids of rules that have been renamed
 * @throws StoredFileError
 */
export function parseStoredCapsule(text: string, labs: readonly Lab[]): Capsule {
  const capsule = parseStoredJson(text, {
    what: 'a saved failure',
    version: CAPSULE_VERSION,
    schema: CapsuleFile,
    isMeant: ({ format }) => format === 'partial-failure/capsule',
  });
  const { course, lab, rule, rules } = capsule;
  if (course !== COURSE_VERSION)
    throw new StoredFileError(
      `is of version ${course} of the course, and this is version ${COURSE_VERSION}.`,
      Number(course) > Number(COURSE_VERSION),
    );
  const toPresent = (id: string): string => toPresentRuleId(labs, lab, id);
  return { ...capsule, rule: toPresent(rule), rules: rules.map(toPresent) };
}

function explainFailure(name: string, read: () => Capsule): Capsule {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof StoredFileError)) throw error;
    throw new CapsuleError(`${name} ${error.message}${error.isNewer ? '' : ` ${GRADE_AGAIN}`}`);
  }
}

/** Reads a capsule from its text. @throws CapsuleError */
export const parseCapsule = (text: string, name: string, labs: readonly Lab[]): Capsule =>
  explainFailure(name, () => parseStoredCapsule(text, labs));

/** Reads a capsule. @throws CapsuleError */
export const readCapsule = (file: string, labs: readonly Lab[]): Capsule =>
  explainFailure(path.basename(file), () => parseStoredCapsule(readStoredText(file), labs));

/** A capsule as it is written. */
export const serializeCapsule = (capsule: Capsule): unknown => ({
  format: 'partial-failure/capsule',
  version: CAPSULE_VERSION,
  course: COURSE_VERSION,
  ...capsule,
  release: readCourseVersion(),
});

/** What has become of a failure since. */
export type RecheckedFailure = {
  readonly capsule: Capsule;
  /** Undefined: there was no time to tell it to its end, or the grader could not run it. */
  readonly replay: ReplayResult | undefined;
  readonly isBroken: boolean;
};
