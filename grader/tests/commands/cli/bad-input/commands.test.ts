import { afterEach, expect, test, vi } from 'vitest';
import { main } from '../../../../cli/main.ts';
import { captureOutput } from '../../../support/capture-output.ts';

/**
 * Runs an invalid command line in-process. This is safe because the command is rejected before it
 * does any work.
 */
async function said(line: string): Promise<string> {
  const { code, lines } = await captureOutput(() => main(line.split(' ')), ['log', 'error']);
  return `$ ${line}  (exit ${code})\n${lines.join('\n')}\n`;
}

afterEach(() => void vi.unstubAllEnvs());

const LINES = [
  'grdae lab1',
  'grade lab0',
  'grade sharding',
  'grade lab 1',
  'grade lab 1 b',
  'grade lab3 a1',
  'grade 1',
  'grade 1b',
  'grade lab1-b',
  'grade raft',
  'grade labs/lab1-rpc/client.ts',
  'grade 1a first call',
  'grade lab1 lab3',
  'grade all',
  'grade 1A-First-Call',
  'grade labl',
  'grade lab1f',
  'grade lab1a9',
  'grade 1a-frist-call',
  'grade lab1 -- --sede 3',
  'grade lab1 --sede 3',
  'grade lab1 -s 3',
  'grade lab1 —seeds x',
  'grade lab1 -seeds x',
  'grade lab1 --no-solution',
  'grade lab1 --story ghost',
  'grade lab1 --seed',
  'grade lab1 --seed --json',
  'grade lab1 --seeds -300',
  'grade lab1 --seeds 9999999999',
  'grade lab1 --seed x',
  'grade lab1 --seed 3 --seeds 3',
  'grade lab1 --json=yes',
  'grade lab1 --only 1a-first',
  'grade lab2 --only 1a-first-call',
  'grade 1b-slow-and-bsy',
  'grade lab1 --solution --entry x.ts',
  'grade --json',
  'grade --entry own.zip --budget 1m',
  'grade --base solution',
  'grade lab1 --base solution',
  'grade lab1 --entry=',
  'grade lab1 --entry submissions/nobody/index.ts',
  'grade lab1 --entry soultions/lab1-rpc/index.ts',
  'grade lab3 --entry labs/lab1-rpc/index.ts',
  'grade lab1 --entry grader/kit',
  'grade lab1 --entry labs/lab1-rpc/client.ts',
  'explain no-thorw',
  'explain no-throw run-ends',
  'explain no throw',
  'explain 1b-ghost',
  'explain no-throw --json',
  'replay',
  'replay .grades/failures/nope.json',
  'replay nope',
  'replay 1b-gohst',
  'replay 1b-ghost --from 9 --to 3',
  'replay 1b-ghost --from soon',
  'replay 1b-ghost --from -5',
  'replay 1b-ghost --seeds 3',
  'replay lab1',
  'notes lab3',
  'notes --out',
  'notes --out package.json',
  'notes --out labs',
  'notes --solution',
  'play',
  'play lab1 --story gohst',
  'play lab1 gohst',
  'play lab 1',
  'open lab0',
  'open lab1 mine',
  'open 1b-ghost',
  'reset',
  'reset lab1a3',
  'reset lab1x',
  'soak lab1 --only 1b-gohst',
  'bench kernl',
  'grade lab1 --format gradescop',
  'grade lab1 --budget soon',
  'grade lab1 --verify package.json',
  'grade lab1 --verify nowhere.json',
  'grade --format csv',
  'grade lab3 --suites nowhere',
  'suite',
  'suite new lab0 nowhere',
  'suite new lab3 labs',
  'suite check labs',
  'gradescope lab1',
  'check labs',
];

test('an invalid command prints the valid choices and exits with 2', async () => {
  const table: string[] = [];
  for (const line of LINES) table.push(await said(line));
  await expect(table.join('\n')).toMatchFileSnapshot('commands.txt');
  expect(table.filter((one) => !one.includes('(exit 2)'))).toEqual([]);
});

test.each([
  'grade ID',
  'grade --only ID',
  'grade lab1 --only ID',
  'grade lab2 --only ID',
  'explore ID',
  'class labs --only ID',
  'class labs lab1 --only ID',
  'class labs ID',
  'matrix ID',
  'soak ID',
  'open ID',
  'gradescope ID autograder.zip',
])('`%s` says how to run an unscored scenario', async (line) => {
  expect(await said(line.replace('ID', '1b-slow-and-busy'))).toMatch(
    /\(exit 2\)\n.*isn't scored.*npm run replay 1b-slow-and-busy/,
  );
});

test('a flag that npm swallowed appears in the suggested command', async () => {
  vi.stubEnv('npm_config_seed', '7');
  const dashes = process.platform === 'win32' ? "'--'" : '--';
  expect(await said('grade lab1')).toContain(`npm run grade lab1 ${dashes} --seed 7`);
});
