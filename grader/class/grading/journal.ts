/**
 * Keeps every result as a line of its own, as soon as it is there. A process that is killed can
 * lose the line that it is writing, and no other: the next one grades that submission again.
 */
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { UsageError } from '../../engine/base/usage-error.ts';
import { isSuspectZero, JobResult } from './grade-job.ts';

const JournalLine = z.strictObject({
  student: z.string(),
  /** `lab1`, or `lab1a` where a part was asked for. */
  column: z.string(),
  /** What was graded, and how: the key of the job. */
  key: z.string(),
  result: JobResult,
});
export type JournalLine = z.infer<typeof JournalLine>;

/** @returns 'newer' if a later version of the course has written it */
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

/** The latest result of each student in each column. */
export class Journal {
  readonly #file: string;
  readonly #latest = new Map<string, JournalLine>();
  readonly #byKey = new Map<string, JournalLine>();
  readonly #isTorn: boolean;
  /** The numbers of the lines that cannot be read. They stay in the file. */
  readonly damaged: number[] = [];

  /** @throws UsageError if it is of a newer format; then nothing is written */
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

  /** The file is there before the table is: it shows that the table may be written again. */
  prepare(): void {
    fs.mkdirSync(path.dirname(this.#file), { recursive: true });
    // Half a line, which a kill has left, must not spoil the next one.
    fs.appendFileSync(this.#file, this.#isTorn ? '\n' : '');
  }

  #keep(line: JournalLine): void {
    const name = JSON.stringify([line.student, line.column]);
    this.#latest.delete(name);
    this.#latest.set(name, line);
    this.#byKey.set(name + line.key, line);
  }

  /** The result of one job, even if a later one has the same name. */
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

  /** A sentence about the lines that cannot be read, if there are any. */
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

  /** The latest one comes last. */
  get lines(): JournalLine[] {
    return [...this.#latest.values()];
  }
}
