/** A small term on a course platform, for tests of what happens after the first run. */
import { formatCsv } from '../../../class/tables/csv.ts';
import { Gradebook, type Platform } from './gradebook.ts';
import {
  makeFolder,
  runClass,
  work,
  writeFiles,
  zip,
  type ClassRun,
  type Files,
} from './try-class.ts';

export const HEADER = 'submission,students,note,lab,due,points,handed in';
export const LAB2 = { download: 'two', labs: ['lab2'] };

/** Grades Ada's 7 points into "Lab 1". Bo's late work is worth 5, and Cy submits nothing. */
export async function startTerm(platform: Platform, files: Files = {}, flags: ClassRun = {}) {
  const book = new Gradebook(platform, ['ada', 'bo', 'cy']);
  const [lab, second] = [book.add('Lab 1'), book.add('MapReduce')];
  const top = makeFolder({
    'in/ada.zip': work(7),
    'late/bo.zip': work(5),
    'two/ada.zip': zip({ 'labs/lab2-mapreduce/worker.ts': '9' }),
    ...files,
  });
  let table: string[][] = [];
  async function run(typed: ClassRun = {}, columns = book.columns) {
    writeFiles(top, { 'roster.csv': book.export(columns) });
    const { code, said, read } = await runClass(top, typed);
    table = read('grades.csv');
    const grades = book.readGrades(table, columns);
    return { code, said, cells: columns.map((_, i) => grades.map((row) => row[i]).join()) };
  }
  function edit(login: string, text: string): void {
    const row =
      table.find((cells) => cells.some((cell) => cell.replace(/^#|@.*/, '') === login)) ?? [];
    row[book.format.header.length] = text;
    writeFiles(top, { 'grades.csv': formatCsv(table) });
  }
  const decide = (...rows: string[]): void =>
    writeFiles(top, { 'grades.decisions.csv': [HEADER, ...rows, ''].join('\n') });
  const first = await run({ column: book.typeTitle(lab), ...flags });
  return {
    top,
    book,
    lab,
    second,
    first,
    run,
    edit,
    decide,
    importTable: () => book.import(table),
  };
}
