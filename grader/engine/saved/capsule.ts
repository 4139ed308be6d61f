import fs from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import type { ReplayResult } from '../host/protocol.ts';
import { COURSE_VERSION, LABS } from '../../labs/index.ts';
import { BaseSchema } from '../lower-labs.ts';
import { PlainSchema, ScriptSchema } from '../script-schema.ts';

/** The version of the format below. Raise it when an older capsule would be misread. */
export const CAPSULE_VERSION = 1;

const CapsuleFile = z.object({
  format: z.literal('partial-failure/capsule'),
  version: z.literal(CAPSULE_VERSION),
  course: z.string(),
  lab: z.string(),
  scenario: z.string(),
  title: z.string(),
  /** The note to read. */
  note: z.string(),
  points: z.number(),
  seed: z.object({ number: z.int(), text: z.string() }),
  /** The index.ts that was graded, from the repository's folder. */
  entry: z.string(),
  /** What was asked to stand below it. */
  base: BaseSchema.optional(),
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

/** A failing run as its decisions: enough to run it again without the suite that found it. */
export type Capsule = Omit<z.infer<typeof CapsuleFile>, 'format' | 'version' | 'course'>;

/** A capsule that cannot be replayed: what is wrong with it, and what to do. */
export class CapsuleError extends Error {}

const GRADE_AGAIN = 'Grade again: if the scenario fails, its failure is saved again.';

function describeCapsuleError(value: unknown, { issues }: z.ZodError): string {
  const { format, version } = (value ?? {}) as { format?: unknown; version?: unknown };
  if (format !== 'partial-failure/capsule') return `is not a saved failure. ${GRADE_AGAIN}`;
  if (version !== CAPSULE_VERSION)
    return (
      `has version ${String(version)} of the format, and this grader reads version ` +
      `${CAPSULE_VERSION}. ${GRADE_AGAIN}`
    );
  const [first] = issues;
  return `is damaged at ${first?.path.join('.') || 'its top'}: ${first?.message}. ${GRADE_AGAIN}`;
}

/** Rules may have got other names since a failure was saved. */
function withCurrentRules(capsule: Capsule): Capsule {
  const renamed = LABS.find(({ id }) => id === capsule.lab)?.renamedRules ?? {};
  const current = (id: string): string => (Object.hasOwn(renamed, id) ? renamed[id] : id) ?? id;
  return { ...capsule, rule: current(capsule.rule), rules: capsule.rules.map(current) };
}

/** Reads a capsule from its text. @throws CapsuleError */
export function parseCapsule(text: string, name: string): Capsule {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new CapsuleError(`${name} is not a saved failure: it is not JSON. ${GRADE_AGAIN}`);
  }
  const read = CapsuleFile.safeParse(value);
  if (!read.success) throw new CapsuleError(`${name} ${describeCapsuleError(value, read.error)}`);
  if (read.data.course !== COURSE_VERSION)
    throw new CapsuleError(
      `${name} is of version ${read.data.course} of the course, and this is version ` +
        `${COURSE_VERSION}. ${GRADE_AGAIN}`,
    );
  return withCurrentRules(read.data);
}

/** Reads a capsule. @throws CapsuleError */
export function readCapsule(file: string): Capsule {
  const name = path.basename(file);
  let text: string;
  try {
    text = fs.readFileSync(file, 'utf8');
  } catch (error) {
    throw new CapsuleError(`${name} cannot be read: ${(error as Error).message}`);
  }
  return parseCapsule(text, name);
}

/** A capsule as it is written. */
export const serializeCapsule = (capsule: Capsule): unknown => ({
  format: 'partial-failure/capsule',
  version: CAPSULE_VERSION,
  course: COURSE_VERSION,
  ...capsule,
});

/** What has become of a failure since. */
export type RecheckedFailure = {
  readonly capsule: Capsule;
  /** Undefined: there was no time to tell it to its end, or the grader could not run it. */
  readonly replay: ReplayResult | undefined;
  readonly isBroken: boolean;
};
