/** The workspace record: the files that `init` wrote, and the options that it was given. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { normalizeLineEnds } from '../../util/normalize-line-ends.ts';
import { UsageError } from '../../util/usage-error.ts';
import { RECORD_FILE } from '../../course/install/places.mjs';
import { ROOT } from '../../course/paths.ts';

export { RECORD_FILE };

/** The workspace's copy of the course, as an npm tarball. */
export const COURSE_ARCHIVE = '.course/course.tgz';
/** Where npm installs the course. */
export const INSTALLED_COURSE = 'node_modules/partial-failure';

/** The instructions for coding assistants. A clone has them in `labs/`. */
export const AGENTS_FILE = 'AGENTS.md';

export const RECORD_FORMAT = 1;

const WorkspaceRecord = z.object({
  format: z.literal(RECORD_FORMAT),
  version: z.string(),
  choices: z.object({
    /** If omitted, the workspace has all labs, including any that later versions add. */
    labs: z.array(z.string()).optional(),
    /** The names of the suites, which the course package stores as `suites/NAME`. */
    suites: z.array(z.string()),
    hasSolutions: z.boolean(),
  }),
  /** All files but the record itself. */
  files: z.record(
    z.string(),
    z.object({
      /**
       * - `skeleton`: starter code that the student completes
       * - `given`: a provided file that the student must not change
       * - `editable`: a provided file that the student may change
       * - `course`: part of the packed course
       */
      kind: z.enum(['skeleton', 'given', 'editable', 'course']),
      sha256: z.string(),
    }),
  ),
});
export type WorkspaceRecord = z.infer<typeof WorkspaceRecord>;
export type FileKind = WorkspaceRecord['files'][string]['kind'];

/** Hashes a file, normalizing the line endings in text, since editors and git may change them. */
export function hashFile(bytes: Buffer): string {
  const isText = !bytes.includes(0);
  const same = isText ? Buffer.from(normalizeLineEnds(bytes.toString('latin1')), 'latin1') : bytes;
  return createHash('sha256').update(same).digest('hex');
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns the options in a record's text, or undefined if it isn't a record. */
export const parseChoices = (text: string): WorkspaceRecord['choices'] | undefined =>
  WorkspaceRecord.safeParse(parseJson(text)).data?.choices;

/** @returns undefined if the folder is not a workspace @throws UsageError */
export function readWorkspaceRecord(folder: string): WorkspaceRecord | undefined {
  const file = path.join(folder, RECORD_FILE);
  if (!fs.existsSync(file)) return undefined;
  const written = parseJson(fs.readFileSync(file, 'utf8'));
  const { data } = WorkspaceRecord.safeParse(written);
  if (data) return data;
  const isNewer = z.object({ format: z.number().gt(RECORD_FORMAT) }).safeParse(written).success;
  throw new UsageError(
    isNewer
      ? `${file} was written by a newer version of the course. Use that version.`
      : `${file} is damaged. Restore it from git, or from the handout.`,
  );
}

/**
 * Returns the `init` flags that recreate a workspace.
 * @param course the course folder that contains the suites
 */
export const toInitFlags = (
  { labs, suites, hasSolutions }: WorkspaceRecord['choices'],
  course = ROOT,
): string[] => [
  ...(labs ? ['--labs', labs.join(',')] : []),
  ...suites.flatMap((name) => ['--suites', path.join(course, 'suites', name)]),
  ...(hasSolutions ? [] : ['--no-solutions']),
];
