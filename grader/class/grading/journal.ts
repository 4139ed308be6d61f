/**
 * The *journal* is an append-only log with one grading result per line. A killed process loses at
 * most the line that it was writing, and the next run regrades that submission.
 */
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { choosePrivateMode } from '../../util/private-files.ts';
import { UsageError } from '../../util/usage-error.ts';
import { isSuspectZero, JobResult } from '../job/grade-job.ts';

const JournalLine = z.strictObject({
  student: z.string(),
  /** The column's name, such as `lab1` or `lab1a`. */
  column: z.string(),
  /** The job's key: a hash of the code, the settings and the course version. */
  key: z.string(),
  result: JobResult,
  /** Whether the seeds came from a salt. Added in 2.0.0. */
  isSalted: z.literal(true).exactOptional(),
});
export type JournalLine = z.infer<typeof JournalLine>;

/** @returns 'newer' if the line was written by a later version of the course */
function parseLine(text: string): JournalLine | 'newer' | 'damaged' {
  try {
    const value: unknown = JSON.parse(text);
    const { data, error } = JournalLine.safeParse(value);
    if (data) return data;
    const { format } = Object(value) as { format?: unknown };
    const hasMore = error.issues.every(({ code }) => code === 'unrecognized_keys');
    return hasMore || (typeof format === 'number' && format > 1) ? 'newer' : 'damaged';
  } catch {
    return 'damaged';
  }
}

/** Reads and appends to the journal, and tracks the latest result per submission and column. */
export class Journal {
  readonly #file: string;
  readonly #latest = new Map<string, JournalLine>();
  readonly #byKey = new Map<string, JournalLine>();
  readonly #isTorn: boolean;
  /** The line numbers of unreadable lines, which are left in the file. */
  readonly damaged: number[] = [];

  /** @throws UsageError if the file has a newer format */
  constructor(file: string) {
    this.#file = file;
    const text = fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '';
    for (const [i, one] of text.split('\n').entries()) {
      if (one.trim() === '') continue;
      const line = parseLine(one.trim());
      if (line === 'newer')
        throw new UsageError(
          `Line ${i + 1} of ${file} was written in a newer format by a later version of the ` +
            'course. Update the course.',
        );
      if (line === 'damaged') this.damaged.push(i + 1);
      else this.#keep(line);
    }
    this.#isTorn = text !== '' && !text.endsWith('\n');
  }

  /**
   * Creates the journal. Call before writing the table: later runs won't overwrite a table that has
   * no journal.
   */
  prepare(): void {
    fs.mkdirSync(path.dirname(this.#file), { recursive: true });
    // End any partial line left by a killed process, so that it doesn't corrupt the next line.
    fs.appendFileSync(this.#file, this.#isTorn ? '\n' : '', {
      mode: choosePrivateMode(this.#file),
    });
  }

  #keep(line: JournalLine): void {
    const name = JSON.stringify([line.student, line.column]);
    this.#latest.delete(name);
    this.#latest.set(name, line);
    this.#byKey.set(name + line.key, line);
  }

  /**
   * Returns a specific job's result, even if the submission has been regraded since. Ignores a zero
   * that may be due to a grader failure in version 1.0.0.
   */
  findResult(student: string, column: string, key: string): JobResult | undefined {
    const line = this.#byKey.get(JSON.stringify([student, column]) + key);
    return line && !isSuspectZero(line.result) ? line.result : undefined;
  }

  add(line: JournalLine): void {
    fs.appendFileSync(this.#file, `${JSON.stringify(line)}\n`);
    this.#keep(line);
  }

  find(student: string, column: string): JournalLine | undefined {
    const line = this.#latest.get(JSON.stringify([student, column]));
    return line && !isSuspectZero(line.result) ? line : undefined;
  }

  /** Returns a warning if any lines are unreadable. */
  describeDamage(): string[] {
    const [first, ...others] = this.damaged;
    if (first === undefined) return [];
    const more = others.length > 0 ? ` (and ${others.length} more)` : '';
    return [
      `Line ${first} of ${this.#file}${more} cannot be read: it is damaged, or the write was ` +
        'interrupted. The line stays in the file, but its grade is ignored.',
    ];
  }

  /** The last result of each job. */
  get history(): JournalLine[] {
    return [...this.#byKey.values()];
  }

  /** The latest line for each submission and column, oldest first. */
  get lines(): JournalLine[] {
    return [...this.#latest.values()];
  }
}
