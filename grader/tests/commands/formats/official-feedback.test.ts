import path from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../../../cli/main.ts';
import { finishGrade, grade } from '../../../engine/parent/grade.ts';
import { createReport } from '../../../practice/saved/grade-reports.ts';
import { loadSuiteMutants } from '../../../suites/check-suite.ts';
import { hideScenarios } from '../../../engine/parent/score/hide-scenarios.ts';
import { loadSuite, openSuitePool } from '../../../suites/load-suite.ts';
import { FORMATS } from '../../../formats/index.ts';
import { failureSections } from '../../../formats/text/failures.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { LABS } from '../../../labs/index.ts';
import { captureOutput } from '../../support/capture-output.ts';
import { writeTestSuite } from '../../support/write-test-suite.ts';

const FORGETFUL = `import { startWith } from '#course/labs/lab1-rpc/node.ts';
  import { createAtLeastOnceServer } from '#course/labs/lab1-rpc/at-least-once-server.ts';
  import { parts } from '#course/solutions/lab1-rpc/index.ts';
  export const declaration = {};
  export const start = startWith({ ...parts, createServer: createAtLeastOnceServer });`;

test('every format has the evidence that shows allows, and a replay without the salt', async () => {
  const mine = "story.addGivenBank(); await story.sleep(1); assert.fail('mine');";
  const folder = writeTestSuite(
    'lab1',
    { mine, other: mine },
    { withCourse: true },
    { 'mutants/m.ts': FORGETFUL },
  );
  const suite = await loadSuite(folder, LABS);
  await loadSuiteMutants(suite);
  const { lab, kit } = suite;
  const [entry, pool] = [path.join(suite.folder, 'mutants/m.ts'), openSuitePool(suite, 1)];
  const options = {
    target: { lab },
    entry,
    only: ['1b-swarm', 'mine', 'other'],
    salt: 'pepper',
    shrinkWith: kit,
  };
  const graded = await finishGrade(grade(options, pool)).finally(() => pool.workers.end());
  const [builtIn, custom] = createReport(graded).scenarios.map(({ failure }) => failure);
  expect(custom?.homeReplay).toBeUndefined();
  const { homeReplay = 'no command', proof = [], at } = builtIn ?? {};
  const evidence = [homeReplay, proof[0]?.text, custom?.lastEvents?.[0]].map(String);

  for (const shows of ['everything', 'claim', 'nothing'] as const)
    for (const [name, write] of Object.entries(FORMATS)) {
      const report = createReport(hideScenarios(graded, { manifest: { shows, showsFor: {} } }));
      const text = write(report, { env: {}, started: 0, ended: 0 });
      const found = [...evidence, 'pepper'].filter((one) => text.includes(one));
      expect(found, `${name}, ${shows}`).toEqual(shows === 'everything' ? evidence : []);
    }

  const args = [...homeReplay.split(' ').slice(3), '--entry', entry];
  expect(JSON.stringify(await captureOutput(() => runCommand('replay', args)))).toContain(
    `${at?.toFixed(3)}`,
  );

  const hidden = hideScenarios(graded, {
    manifest: { shows: 'claim', showsFor: { other: 'everything' } },
  });
  const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });
  expect(failureSections(hidden, kit, style, false).join('\n')).toMatch(
    /✗ other[^]*Also failing: mine: the suite hides the details/,
  );
});
