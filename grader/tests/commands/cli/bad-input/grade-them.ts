/**
 * Runs inside a copy of the course. Grades submissions one at a time in a single pool, and writes
 * each one's report as JSON.
 */
import fs from 'node:fs';
import path from 'node:path';
import { finishGrade, grade, openLabPool } from '../../../../engine/parent/grade.ts';
import { loadKit } from '../../../../labs/run-scenario.ts';
import { labFolder } from '../../../../course/paths.ts';
import { LABS, type Lab } from '../../../../labs/index.ts';
import { failureSections } from '../../../../formats/text/failures.ts';
import { rowLines } from '../../../../formats/text/grade-lines.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';
import type { PrintedGrade, BadSubmission } from './submissions.ts';
import { exitCode } from '../../../../cli/commands/grade/exit-code.ts';

const lab = LABS[0] as Lab;
const style = createStyle({ env: { NO_COLOR: '1' }, tty: false, columns: 100, platform: 'linux' });
const kit = await loadKit(lab.id);
const pool = await openLabPool(lab, 1);

function put(files: BadSubmission['files']): void {
  for (const [file, text] of Object.entries(files)) {
    const place = path.join(labFolder(lab), file);
    if (text === null) fs.rmSync(place);
    else fs.writeFileSync(place, text);
  }
}

async function printed({
  name,
  files,
  only = '1a-first-call',
}: BadSubmission): Promise<PrintedGrade> {
  const before = Object.keys(files).map((file) => {
    const place = path.join(labFolder(lab), file);
    return [file, fs.existsSync(place) ? fs.readFileSync(place, 'utf8') : null] as const;
  });
  put(files);
  try {
    const result = await finishGrade(grade({ target: { lab }, only, seeds: 1 }, pool));
    const rows = result.buildErrors ? [] : result.rows.flatMap((row) => rowLines(row, style));
    // Drop the timeline, which follows the first blank line.
    const [said = ''] = failureSections(result, kit, style, false).join('\n').trim().split('\n\n');
    return { name, code: exitCode(result.rows, result), rows, said: said.split('\n') };
  } finally {
    put(Object.fromEntries(before));
  }
}

const all: PrintedGrade[] = [];
for (const one of JSON.parse(fs.readFileSync(0, 'utf8')) as BadSubmission[])
  all.push(await printed(one));
pool.workers.end();
console.log(JSON.stringify(all));
