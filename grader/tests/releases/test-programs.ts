import { execFile } from 'node:child_process';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { isTested, isTestedRelease, TESTED_LABS } from '../support/tested-labs.ts';
import { listFields } from '../support/releases/public-words.ts';
import {
  LIKE_NODE,
  listReleases,
  OWN_RULES,
  readCommands,
  readList,
} from '../support/releases/recording.ts';
import { compareWithLater } from '../support/releases/repeated-code.ts';
import { UpdatedClone } from '../support/releases/updated-clone.ts';

/** A pattern for the source files of a lab and of the labs it depends on. */
const matchProgram = (lab: string): string =>
  `^labs/(${{ lab4: 'lab[34]', lab5: 'lab[345]' }[lab] ?? lab})-[^/]+/` +
  `[^/]+(?<!\\.test|/play)\\.ts$`;

/** Registers the tests that run a release's programs, suites and commands on the current course. */
export async function testPrograms(release: string): Promise<void> {
  const isRepeated = await compareWithLater(release);
  const words = readList(release, 'words');
  const labs = [...new Set(words.flatMap((word) => /^scenario (\w+)/.exec(word)?.[1] ?? []))];
  const testedLabs = labs.filter((lab) => TESTED_LABS.some(({ id }) => id === lab));
  /** Lists the labs whose program or `files` no later release has. */
  const listUnique = (files: (lab: string) => string = matchProgram) =>
    testedLabs.filter((lab) => !isRepeated(new RegExp(`${matchProgram(lab)}|${files(lab)}`)));
  let clone: UpdatedClone;
  beforeAll(() => void (clone = new UpdatedClone(release)));
  beforeEach(() => clone.reset());
  afterAll(() => clone.remove());

  test('all its open tests pass, unchanged', async () => {
    const all = clone.files.filter((file) => file.endsWith('.test.ts'));
    expect(all.length).toBeGreaterThan(labs.length * 3);
    const tested = listUnique((lab) => `^labs/${lab}-[^/]+/(?!play)`);
    const repeated = labs.filter((lab) => !tested.includes(lab));
    const own = all.filter((file) => !repeated.some((lab) => file.startsWith(`labs/${lab}-`)));
    if (own.length === 0) return;

    const args = ['node_modules/vitest/vitest.mjs', 'run', ...own, '--reporter=json'];
    const printed = await new Promise<string>((resolve) =>
      execFile(
        process.execPath,
        [...args, '--no-isolate', '--maxWorkers=1'],
        { cwd: clone.folder },
        (_, out) => resolve(out),
      ),
    );
    const { testResults, numTotalTests, numPassedTests } = JSON.parse(printed);
    expect(testResults.filter(({ status }: { status: string }) => status !== 'passed')).toEqual([]);
    expect([testResults.length, numPassedTests]).toEqual([own.length, numTotalTests]);
  });

  // For the newest release, the comparison of scores runs these.
  const isNewest = release === listReleases().at(-1);
  test.each(isNewest ? [] : listUnique((lab) => `^released/scenarios-${lab}/`))(
    'five of its %s scenarios pass, unchanged',
    async (lab) => {
      const { scenarios } = await clone.grade(`${lab} --suites released/scenarios-${lab}`);
      expect(scenarios.map(({ verdict }) => verdict)).toEqual(Array(5).fill('pass'));
    },
  );

  test.each(listUnique())('its %s solution passes every current scenario', async (lab) => {
    const { scenarios, errors } = await clone.grade(`${lab} --seeds 1`);
    expect(errors).toBeUndefined();
    expect(scenarios.length).toBeGreaterThan(20);
    expect(scenarios.filter(({ verdict }) => verdict !== 'pass')).toEqual([]);
  });

  /** Lists Lab 7, unless a later release has its program and these folders too. */
  const listUniqueLab7 = (folders: string) =>
    listUnique(() => `^released/(${folders})/`).filter((lab) => lab === 'lab7');

  test.each(listUniqueLab7('my-suite'))('its %s suite with custom rules passes', async () => {
    const { code, stdout, stderr } = await clone.type(OWN_RULES[0]);
    expect(code, stdout + stderr).toBe(0);
  });

  test.each(listUniqueLab7('tickets|tickets-suite'))('its custom %s rule finds a bug', async () => {
    const { code, stdout } = await clone.type(OWN_RULES[1]);
    expect(code).toBe(1);
    // In the 1.2.0 suite, proof rows don't refer to events, so no source line is printed.
    const next = release === '1.2.0' ? "The sender's code, [^]*propose" : '\\S*consensus.ts:12';
    expect(stdout).toMatch(new RegExp(`n2  answers "ticket 1"\\s+${next}`));
  });

  test.each(
    words.includes('flag grade --like-node') ? listUniqueLab7('library|wrong-library') : [],
  )('its --like-node libraries get the same verdicts in %s', async () => {
    const [correct, wrong] = [await clone.type(LIKE_NODE[0]), await clone.type(LIKE_NODE[1])];
    expect(correct.code, correct.stdout + correct.stderr).toBe(0);
    expect([wrong.code, wrong.stdout]).toEqual([1, expect.stringContaining('✗ linearizable')]);
  });

  if (!isTestedRelease(release)) return;

  // The Lab 3 suite also has the guide's scenario, mutant and rule.
  test.each(
    (words.includes('command suite') ? testedLabs : []).filter(
      (lab) => !isRepeated(new RegExp(`^released/suite-${lab}/`)),
    ),
  )('its suite for %s passes suite check', async (lab) => {
    expect(clone.read('released/suite-lab3/rules/index.ts')).toContain('small-messages');
    const { stdout, stderr, code } = await clone.type(`suite check released/suite-${lab}`);
    // Since 1.4.0, most new suites start without a mutant.
    const hasMutants = clone.files.some((file) => file.includes(`/suite-${lab}/mutants/`));
    expect(stdout + stderr).toMatch(
      hasMutants
        ? 'Every scenario kills a mutant, and every mutant is killed.'
        : /^[^!✗]*all pass[^!✗]*$/,
    );
    if (lab === 'lab6' && hasMutants)
      expect(stdout).toContain('! 6a-lost-messages rejects parts-a-to-d/slowest');
    expect(code).toBe(0);
  });

  test.runIf(isTested('lab1', 'lab3'))(
    "its commands keep their exit codes, and every release's JSON fields up to this one",
    async () => {
      clone.makeMistake();
      const recorded = readCommands(release);
      for (const line of new Set(recorded.map((command) => command.line))) {
        const { code, stdout, stderr } = await clone.type(line);
        for (const before of recorded.filter((command) => command.line === line)) {
          expect(code, `${line}\n${stdout}${stderr}`).toBe(before.code);
          if (before.fields)
            expect(listFields(JSON.parse(stdout)), line).toEqual(
              expect.arrayContaining([...before.fields]),
            );
        }
      }
    },
  );
}
