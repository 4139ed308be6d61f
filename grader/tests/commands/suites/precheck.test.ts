/** A suite that is known to give wrong grades stops a command before it writes. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../../../cli/main.ts';
import { solutionFolder } from '../../../course/paths.ts';
import { LABS } from '../../../labs/index.ts';
import { findMistakes } from '../../../suites/find-mistakes.ts';
import { loadSuite } from '../../../suites/load-suite.ts';
import { editSource } from '../../../tools/edit-source.ts';
import { captureOutput } from '../../support/capture-output.ts';
import { readSampleFile } from '../../support/sample-program.ts';
import { writeFiles } from '../../support/temp-folder.ts';
import { writeTestSuite } from '../../support/write-test-suite.ts';

const writeSuite = (body: string, manifest = {}, files = {}): string =>
  writeTestSuite(
    'lab1',
    { mine: `story.addBank(); story.addClients(['c1']); ${body}; await story.deposit('c1');` },
    { seeds: { story: 3 }, ...manifest },
    files,
  );

const check = async (folder: string, options = {}): Promise<string[]> =>
  findMistakes(await loadSuite(folder, LABS), { jobs: 1, ...options });

const withFields = (fields: string): string => `}, ${fields}, async unused(story) {`;
const IDLE = /^scenarios\/mine.ts:5: this fault filter never matched a message/;
const whenSent = (match: string): string =>
  `story.nemesis.beginFaultWhen({ event: 'send', node: 'c1', nth: 1, match: ${match} }, ` +
  "{ kind: 'pause', node: 'bank' }, 9)";

test.each([
  ['assert(0)', /^The reference program doesn't pass mine. scenarios\/mine.ts:5/],
  ['await story.sleep(Math.random())', /^scenarios\/mine.ts:5: .*nondeterministic/],
  ["story.nemesis.isolate('server')", /a fault names server, .* The nodes are: bank, c1.$/],
  ["story.nemesis.drop({ from: 'bank', to: 'bank' })", IDLE],
  ["story.nemesis.drop({ from: 'c1', skip: 999 })", IDLE],
  ["story.nemesis.beginFault({ kind: 'block', match: { kind: 'replay' } })", IDLE],
  [whenSent("{ kind: 'reqest' }"), IDLE],
  ["story.vary('row', [1, 2, 3, 4, 5])", /mine.ts:5: no seed of mine reaches option 4, 5 of/],
  [`story.vary('row', [1, 2]) ${withFields('variesSetup: false')}`, /reaches option 2 of the 2/],
  [withFields("cases: [{ name: 'late', seeds: [4] }]"), /mine.ts: .*"late" never runs/],
  [withFields("ignoredRules: ['at-most-one']"), /ignoredRules: there is no rule at-most-one/],
  ['story.sleep(999).then(() => assert(story.now()))', /mine.ts:5: .* Add await/],
  ['assert(story.until(() => true))', /mine.ts:5: this assertion checks a promise/],
])('%s is a mistake', async (body, message) => {
  expect(await check(writeSuite(body))).toEqual([expect.stringMatching(message)]);
});

test.each([
  "story.nemesis.drop({ from: 'bank', times: 1 })",
  "story.nemesis.drop({ kind: 'heartbeat', optional: true })",
  "story.nemesis.beginFault({ kind: 'block', match: { kind: 'heartbeat', optional: true } })",
  whenSent("{ kind: 'request' }"),
  whenSent("{ kind: 'heartbeat', optional: true }"),
  "story.nemesis.drop({ kind: story.vary('kind', ['heartbeat', 'reply']), times: 1 })",
  "story.vary('row', [{ size: 1 }, { size: 1 }, [2]])",
  'if (story.now() < 0) assert.equal(1, 2)',
])('%s is no mistake, even in a trial with one seed', async (body) => {
  expect(await check(writeSuite(body), { seeds: 1 })).toEqual([]);
});

test('a filter may match the messages of any correct program', async () => {
  const body = 'story.nemesis.delay({ where: (message) => message.extra?.isOdd }, 1)';
  const folder = writeSuite(body, { references: ['plain', 'odd'] });
  for (const name of ['plain', 'odd'])
    fs.cpSync(solutionFolder(LABS[0]), path.join(folder, name), { recursive: true });
  expect(await check(folder)).toEqual([expect.stringMatching(IDLE)]);

  const client = path.join(folder, 'odd/client.ts');
  const text = fs.readFileSync(client, 'utf8');
  fs.writeFileSync(client, editSource(text, 'extra: { settled', 'extra: { isOdd: true, settled'));
  expect(await check(folder)).toEqual([]);
});

test("a correct program that fails doesn't hide an idle filter", async () => {
  const body = `story.nemesis.drop({ kind: 'heartbeat' });
    let hasPrinted; story.on('say', () => (hasPrinted = true)); story.addClients(['c2']);
    await story.balance('c1'); assert(!hasPrinted)`;
  const folder = writeSuite(body, { references: ['plain', 'loud'] });
  for (const name of ['plain', 'loud'])
    fs.cpSync(solutionFolder(LABS[0]), path.join(folder, name), { recursive: true });
  fs.appendFileSync(path.join(folder, 'loud/client.ts'), "console.log('hello');");
  expect(await check(folder)).toEqual([expect.stringMatching(IDLE)]);
});

const writeRule = (id: string) => ({
  'rules/index.ts': `export const rules = { rules: [{ id: '${id}', sentence: '', from: 'A1' }],
    monitors: [{ rules: ['${id}'], create: () => ({ observe() {} }) }] };`,
});

test.each([
  [{ parts: { B: ['mine', 'mine'] } }, {}, 'mine is listed twice'],
  [{ showsFor: { mien: 'nothing' } }, {}, "showsFor: mien isn't a scenario"],
  [{}, writeRule('nothing-invented'), 'there is already a rule nothing-invented'],
])('%j is a mistake, even if no scenario runs', async (manifest, files, message) => {
  const mistakes = await check(writeSuite('', manifest, files), { only: 'other' });
  expect(mistakes).toEqual([expect.stringContaining(message)]);
});

test('a missing reference is a mistake', async () => {
  const mistakes = await check(writeSuite('', { references: ['gone'] }));
  expect(mistakes).toEqual([expect.stringContaining('has no folder gone')]);
});

test('class, gradescope and init write nothing, and suite check fails', async () => {
  const folder = writeSuite("story.nemesis.drop({ from: 'bank', to: 'bank' })");
  const desk = writeFiles(path.dirname(folder), {
    'download/ada/client.ts': readSampleFile('labs/lab1-rpc/client.ts'),
  });
  const onDesk = (name: string): string => path.join(desk, name);
  for (const [name, ...args] of [
    ['class', onDesk('download'), 'lab1', '--out', onDesk('grades.csv')],
    ['gradescope', 'lab1', onDesk('autograder.zip')],
    ['init', onDesk('handout'), '--labs', 'lab1'],
  ]) {
    const running = captureOutput(() => runCommand(name, [...args, '--suites', folder]));
    await expect(running).rejects.toThrow(/✗ .*never matched[^]*Nothing was written/);
    expect(fs.readdirSync(desk)).toEqual(['download', 'exam']);
  }
  const { code, lines } = await captureOutput(() => runCommand('suite', ['check', folder]));
  expect([code, lines.join('\n')]).toEqual([1, expect.stringMatching(/✗ .*this fault filter/)]);
});
