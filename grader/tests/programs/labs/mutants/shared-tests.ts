import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { solutionEntry, type SuitePool } from '../../../../engine/parent/grade.ts';
import { gradingFolder } from '../../../../course/paths.ts';
import { loadMutants } from '../../../../programs/implementations.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { compareWithDeclaration, runMutant } from '../../../../programs/run-mutant.ts';
import {
  describeWait,
  listWaitingMutants,
  WaitingGrader,
} from '../../../../tools/matrix/waiting-mutants.ts';
import { openKeepingHost } from '../../../support/open-one-host.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';
import { editFile } from '../../../../tools/edit-source.ts';
import { replaySavedFailure } from '../replay-saved-failure.ts';

/**
 * Matches grader source code or an unformatted value that leaked into a report. Quoted matches are
 * allowed: NaN is a workload string, and [object Object] comes from a Node error message.
 */
const UNFINISHED_TEXT = /=>|\$\{|\.\w+\(|(?<!")\bNaN\b|(?<!')\[object /;

/** When several bugs break the same rule, the report must identify the right one. */
const CAUSES: Readonly<Record<string, RegExp>> = {
  'lab2 c2-backed-up-is-never-lost': /lost the output in a crash.*No running worker has/,
  'lab3 b2-heartbeat-matches-all': /proves only entries up to .* matchIndex/,
  'lab3 d1-late-snapshot-goes-back': /when the service calls it late/,
  'lab3 d2-install-compares-no-term': /InstallSnapshot handler keep/,
  'lab3 d10-keeps-a-tail-that-conflicts': /InstallSnapshot handler keep/,
  'lab3 d14-edge-has-term-0': /does your leader still know the term/,
  'lab3 e1-refused-entries-are-no-heartbeat': /an AppendEntries that it refused/,
  'lab3 e1-ignores-the-term-of-a-refusal': /can't get that pre-vote until it adopts the newer term/,
  'lab3 e4-outsiders-never-stand': /Its newest configuration removes it/,
  'lab3 e2-asks-before-it-takes-over': /After TimeoutNow, the successor has asked for pre-votes/,
  'lab3 e4-install-keeps-the-old-servers': /InstallSnapshot handler do with `servers`/,
  'lab3 d7-installed-is-what-it-has-now': /has acknowledged ends at entry/,
  'lab3 e3-reads-before-its-own-term': /When does a new leader first know/,
  'lab5 c1-deletes-what-is-frozen-again': /replied ok to DeleteShard/,
  'lab4 d2-restore-wakes-no-reader': /to restore a snapshot while the request was waiting/,
  'lab4 executes-from-a-loop': /as soon as Raft calls apply/,
  'lab5 c2-snapshot-empties-frozen-shard': /g1 answered a repeated FreezeShard .* smaller state/,
  'lab5 d3-always-tells-abort': /But the directory says commit/,
};

/**
 * How many mutants per lab to test with an added delay. `npm run matrix lab1 -- --waits` tests all
 * of them.
 */
const WAITING_SAMPLE = 4;
/**
 * Mutant and delay pairs that are always tested. A delay is most likely to hide the bug in Lab 7's
 * `never-retries`. The other mutants are caught only if the scenario adapts to a slow program.
 */
const ALWAYS_WAITING = [
  'd7-server-forgets-first, env.sleep(1800) before each message',
  'b4-stops-what-was-replaced, env.work(250) before each message',
  'b4-proposals-after-the-fall, env.sleep(30) before each message',
  'd2-reads-before-it-asks, env.work(30) in each call',
  'a3-nobody-wakes-the-waiter, env.work(5400) in each call',
  'b3-frozen-shard-is-read, env.sleep(30) before each message',
  'sk-12-frozen-is-not-in-the-snapshot, env.sleep(1800) at its start',
  'sk-18-asks-without-a-pause, env.sleep(5400) before each message',
  'c2-changes-while-it-recovers, env.work(5400) at its start',
  'e1-snapshot-is-no-heartbeat, env.sleep(250) before each message',
  'c3-any-registration-is-mine, env.sleep(250) in each call',
  'd2-restore-wakes-no-reader, env.work(30) before each message',
  'c2-waits-for-who-has-left, env.sleep(30) before each message',
  'd2-hears-no-refusal, env.sleep(1800) in each call',
  'b5-old-books, env.work(250) in each call',
  'b24-tidies-up-when-it-falls, env.sleep(30) before each message',
  'd15-two-saves-and-no-mending, env.sleep(30) before each message',
  'd18-saves-any-snapshot, env.sleep(30) before each message',
  'c5-begun-is-done, env.work(3600) at its start',
  'd10-tells-then-saves, env.sleep(250) in each call',
  'e3-joins-an-earlier-round, env.sleep(30) in each call',
  'e4-removed-reader-counts-itself, env.sleep(4500) in each call',
  'd1-one-empty-command-a-life, env.sleep(1800) at its start',
  'c2-reads-again-before-it-writes, env.sleep(1800) in each call',
  'd1-tells-nobody, env.sleep(1800) in each call',
  'tx-09-reads-without-a-lock, env.sleep(1800) in each call',
  'excuses-silent-replicas, env.sleep(27000) at its start',
  'no-batches, env.work(27000) at its start',
  'skips-gaps, env.work(27000) in each call',
  'last-write-wins, env.work(27000) in each call',
  'time-from-clock, env.sleep(1800) before each message',
  'never-retries, env.work(600000) at its start',
  'never-retries, env.sleep(9000) in each call',
];

/** Registers the tests of a lab's mutants. */
export async function testMutants(labId: string): Promise<void> {
  const lab = findLab(labId);
  const all = await loadMutants(lab);
  let pool: SuitePool;
  beforeAll(async () => {
    pool = await openKeepingHost(lab);
  });
  afterAll(() => pool.workers.end());

  test('each cause belongs to a mutant', () => {
    const causes = Object.keys(CAUSES).filter((key) => findLab(key.split(' ')[0] ?? '') === lab);
    expect(all.map(({ name }) => `${labId} ${name}`)).toEqual(expect.arrayContaining(causes));
  });

  test.each(all)(
    '$name is killed by its declared killers, which name its rule',
    { tags: 'gate' },
    async (mutant) => {
      const killed = await runMutant(pool, lab, mutant, mutant.declaration.killers, '');
      expect(killed.inconclusive).toEqual([]);
      expect(killed.killers.map(({ id }) => id)).toEqual(
        expect.arrayContaining([...mutant.declaration.killers]),
      );
      expect(compareWithDeclaration(killed).matchesRule, JSON.stringify(killed.killers)).toBe(true);
      const texts = killed.killers.flatMap((killer) => killer.texts);
      expect(texts.filter((text) => UNFINISHED_TEXT.test(text))).toEqual([]);
      expect(texts[0]).toMatch(CAUSES[`${lab.id} ${mutant.name}`] ?? /^/);
    },
  );

  const challenges = lab.parts.filter((part) => part.challenge).flatMap((part) => part.scenarios);
  if (labId !== 'lab7')
    test.each(all.filter(({ declaration }) => challenges.includes(declaration.killers[0])))(
      'the solution passes the saved failure of $name',
      async ({ entry, declaration }) => {
        const programs = { buggy: entry, fixed: solutionEntry(lab) };
        const replayed = await replaySavedFailure(pool, lab, declaration.killers[0], programs);
        expect(replayed).toEqual({ verdict: 'pass' });
      },
    );

  test('a sample of the mutants gains nothing by waiting', async () => {
    const grader = new WaitingGrader(pool, lab, '');
    const sample = listWaitingMutants(lab, all, '').filter(
      ({ mutant, wait }, i) =>
        i < WAITING_SAMPLE || ALWAYS_WAITING.includes(`${mutant.name}, ${describeWait(wait)}`),
    );
    for (const one of sample) {
      const { escapes } = await grader.runKillers(one);
      expect.soft(escapes, `${one.mutant.name}, ${describeWait(one.wait)}`).toEqual([]);
    }
  });

  if (labId === 'lab1')
    test('a server that is slow within the contract passes', async () => {
      const wait = { place: 'message', kind: 'sleep', ms: 1500 } as const;
      const only = ['1c-forgetting', '1c-put-payment'];
      const rows = await new WaitingGrader(pool, lab, '').grade(solutionEntry(lab), only, wait);
      expect(rows.map(({ verdict }) => verdict)).toEqual(['pass', 'pass']);
    });

  if (labId === 'lab6')
    test.each(all.filter(({ name }) => name === 'order-per-writer'))(
      'a swarm keeps pace with slow calls: $name fails, and the solution passes',
      async ({ entry }) => {
        const wait = { place: 'call', kind: 'work', ms: 250 } as const;
        const grader = new WaitingGrader(pool, lab, 'r1');
        const [wrong] = await grader.grade(entry, ['6c-swarm'], wait);
        const [right] = await grader.grade(solutionEntry(lab), ['6c-swarm'], wait);
        expect([wrong?.failure?.violation?.rule, right?.verdict]).toEqual(['causes-first', 'pass']);
      },
    );

  if (labId === 'lab7')
    test("a primary fails if it counts its old backup's reply for the new backup", async () => {
      const folder = createTestFolder('old-reply-');
      const original = path.join(gradingFolder(lab), 'alternates/primary-backup');
      fs.cpSync(original, folder, { recursive: true });
      editFile(path.join(folder, 'replica.ts'), ' || view !== this.#view', '');
      const grader = new WaitingGrader(pool, lab, '');
      const [row] = await grader.grade(path.join(folder, 'index.ts'), ['7c-two-sides']);
      expect(row?.failure?.violation?.rule).toBe('linearizable');
    });

  test('each bug and each file has its own mutant', () => {
    const bugs = all.map(({ declaration }) => declaration.mistake);
    expect(new Set(bugs).size).toBe(all.length);
  });
}
