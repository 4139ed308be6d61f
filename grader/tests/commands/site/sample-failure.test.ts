/** Generates the front page's sample failure, by grading the server that Lab 1 gives students. */
import path from 'node:path';
import { expect, test } from 'vitest';
import { finishGrade, grade } from '../../../engine/parent/grade.ts';
import { view } from '../../../labs/lab1-rpc/view.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';
import { readSource } from '../../../site/course.ts';
import { SAMPLE_FAILURE } from '../../../site/front-page.ts';
import { editSource } from '../../../tools/edit-source.ts';
import { OUTDATED, readRecorded } from '../../support/read-recorded.ts';
import { CLIENT, LAB1, SERVER } from '../../support/site/editor/editor-labs.ts';
import { renderDiagram, renderReport } from '../../support/site/render-failure.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

const GIVEN_SERVER = readSource('labs/lab1-rpc/at-least-once-server.ts');

/** Just enough for one call, so that its messages show nothing of a solution's design. */
const RETRYING_CLIENT = `export const createClient = (env) => ({
  async call(to, method, args) {
    let outcome;
    env.net.receive((message) => (outcome = message.result));
    while (!outcome) {
      env.net.send(to, { kind: 'request', id: 'c1/1', method, args });
      await env.sleep(400);
    }
    return outcome;
  },
});`;

/** The page shows a diagram in place of the code. Like the editor, it omits the files' folder. */
function omitCode({ evidenceLines, ...failure }) {
  const shorten = (key, value) => (key === 'file' ? path.basename(value) : value);
  const places = JSON.parse(JSON.stringify(evidenceLines, shorten));
  return { ...failure, code: [], evidenceLines: places };
}

test('the sample failure is what the grader reports for the given server', async () => {
  const lab = findLab('lab1');
  const kit = await loadKit(lab.id);
  const folder = writeFiles(createTestFolder('sample-'), {
    ...LAB1.given,
    ...LAB1.skeletons,
    [CLIENT]: RETRYING_CLIENT,
    [SERVER]: editSource(GIVEN_SERVER, 'createAtLeastOnceServer', 'createServer'),
  });
  const entry = path.join(folder, 'labs/lab1-rpc/index.ts');
  const options = { target: { lab }, entry, only: '1b-lost-reply', shrinkWith: kit, jobs: 1 };
  const result = await finishGrade(grade(options));
  const rows = result.rows.map((row) => ({ ...row, failure: omitCode(row.failure) }));

  const report = renderReport({ ...result, rows }, kit).text;
  expect(report).toMatch(/✗ at-most-once[^]*Ask yourself[^]*server\.ts:\d+/);
  const current = `${report}\n${renderDiagram(rows[0].failure.shrunkRun, view).text}\n`;
  expect(readRecorded(SAMPLE_FAILURE, current), OUTDATED).toBe(current);
});
