/** One lab on a model of Canvas, whose instructor imports the table after every exit code 0. */
import fs from 'node:fs';
import path from 'node:path';
import { UsageError } from '../../../util/usage-error.ts';
import { Gradebook, simplifyCell, type Column } from './gradebook.ts';
import { HEADER } from './start-term.ts';
import { CLIENT, makeFolder, runClass, writeFiles, zip, type ClassRun } from './try-class.ts';

const LOGINS = ['ada', 'bert', 'cy', 'dee'];

export const POLICY = { due: '2026-10-01T23:59', late: '20%' };

type Steps = {
  /** Whether the gradebook is exported before the run. */
  readonly exports?: boolean;
  /** Whether the table is imported, if the run exits with code 0. */
  readonly imports?: boolean;
};

export class CanvasTerm {
  readonly top = makeFolder({ 'grades.decisions.csv': `${HEADER}\n` });
  readonly book = new Gradebook('Canvas', LOGINS);
  /** The gradebook's cells for the lab, which a test changes as a TA would. */
  readonly cells = this.book.add('Lab 1').cells;
  /** The students and columns that exports leave out. */
  omitted: (string | Column)[] = [];
  exportedAt = new Date();
  #uploadCount = 0;

  /** The grades on the platform, in the order of `LOGINS`. */
  get grades(): string {
    return LOGINS.map((login) => simplifyCell(this.cells[login])).join();
  }

  #createUpload(points: number): Uint8Array {
    return zip({ [CLIENT]: `${points} // ${++this.#uploadCount}` });
  }

  /** Replaces the student's attempt in the download `in`. */
  submit(login: string, points: number, flag: '' | 'LATE_' = ''): void {
    for (const old of fs.globSync(`in/li${login}_*`, { cwd: this.top }))
      fs.rmSync(`${this.top}/${old}`);
    const ids = `${4101 + LOGINS.indexOf(login)}_${9000 + this.#uploadCount}`;
    writeFiles(this.top, { [`in/li${login}_${flag}${ids}_a.zip`]: this.#createUpload(points) });
  }

  /** Saves an attempt in the download `mail`. With `time`, it gets a "handed in" row. */
  mail(login: string, points: number, time?: string): void {
    writeFiles(this.top, { [`mail/${login}.zip`]: this.#createUpload(points) });
    if (time) this.decide(`,${login},by mail,lab1,,,${time}`);
  }

  decide(row: string): void {
    fs.appendFileSync(`${this.top}/grades.decisions.csv`, `${row}\n`);
  }

  /** Types a grade into the table. */
  edit(login: string, text: string): void {
    const file = `${this.top}/grades.csv`;
    const cell = new RegExp(`(?<=,${login},DS 1,)[^,\r\n]*`);
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace(cell, text));
  }

  export(): void {
    const columns = this.book.columns.filter((column) => !this.omitted.includes(column));
    const logins = LOGINS.filter((login) => this.omitted.includes(login));
    writeFiles(this.top, { 'roster.csv': this.book.export(columns, logins) });
    this.exportedAt = new Date();
  }

  /** Makes the export older. */
  wait(hours: number): void {
    this.exportedAt = new Date(this.exportedAt.getTime() - hours * 3_600_000);
  }

  /** Returns the exit code, and the output on one line. */
  async grade(flags: ClassRun = {}, { exports = true, imports = true }: Steps = {}) {
    if (exports) this.export();
    try {
      const run = { column: 'Lab 1', exportedAt: this.exportedAt, ...flags };
      const { code, said, read } = await runClass(this.top, run);
      if (code === 0 && imports) this.book.import(read(path.basename(flags.out ?? 'grades.csv')));
      return { code, said: said.replaceAll(/\s+/g, ' ') };
    } catch (error) {
      if (error instanceof UsageError) return { code: 2, said: error.message };
      throw error;
    }
  }
}

/** Grades Ada's 70 and Bert's 30 at the deadline, and then Cy's late 70, which is worth 56. */
export async function startCanvasTerm(): Promise<CanvasTerm> {
  const term = new CanvasTerm();
  term.submit('ada', 70);
  term.submit('bert', 30);
  await term.grade(POLICY);
  term.submit('cy', 70, 'LATE_');
  await term.grade(POLICY);
  if (term.grades !== '70,30,56,') throw new Error(`The term starts with ${term.grades}.`);
  return term;
}

export const LATE = '2026-10-03 10:00';
export const MAIL = { download: 'mail' };
