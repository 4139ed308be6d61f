/**
 * Keeps every result as a line of its own, as soon as it is there. A process that is killed can
 * lose the line that it is writing, and no other: the next one grades that submission again.
 */
import fs from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { isFalseZero, JobResult } from './grade-job.ts';

const JournalLine = z.strictObject({
  student: z.string(),
  /** `lab1`, or `lab1a` where a part was asked for. */
  column: z.string(),
  /** What was graded, and how: the key of the job. */
  key: z.string(),
  result: JobResult,
});
export type JournalLine = z.infer<typeof JournalLine>;

function parseLine(line: string): JournalLine[] {
  try {
    return [JournalLine.parse(JSON.parse(line))];
  } catch {
    return [];
  }
}

/** The latest result of each student in each column. */
export class Journal {
  readonly #file: string;
  readonly #latest = new Map<string, JournalLine>();

  constructor(file: string) {
    this.#file = file;
    const text = fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '';
    for (const line of text.split('\n').flatMap(parseLine)) this.#keep(line);
    // Half a line, which a kill has left, must not spoil the next one. The file is there before the
    // table is: it shows that the table may be written anew.
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.appendFileSync(file, text === '' || text.endsWith('\n') ? '' : '\n');
  }

  #keep(line: JournalLine): void {
    this.#latest.set(JSON.stringify([line.student, line.column]), line);
  }

  add(line: JournalLine): void {
    fs.appendFileSync(this.#file, `${JSON.stringify(line)}\n`);
    this.#keep(line);
  }

  find(student: string, column: string): JournalLine | undefined {
    const line = this.#latest.get(JSON.stringify([student, column]));
    return line && !isFalseZero(line.result) ? line : undefined;
  }

  get lines(): JournalLine[] {
    return [...this.#latest.values()];
  }
}
