/** Opens every release's stored files with the current course. */
import fs from 'node:fs';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { readJournals } from '../../../../labs/harness/real/journal-file.ts';
import { GradeJob, gradeJob } from '../../../class/grading/grade-job.ts';
import { useQueuedSuite } from '../../../class/queue/queued-suite.ts';
import { unpack } from '../../../class/queue/wire.ts';
import { parseCsv } from '../../../class/tables/csv.ts';
import { readSavedFailure } from '../../../engine/saved/failure-format.ts';
import { LABS } from '../../../labs/index.ts';
import { IS_FULL_RUN, isTested, isTestedRelease } from '../../support/tested-labs.ts';
import {
  ANSWER_COPIES,
  CLASS_WITH_COLUMNS,
  CLASS_WITH_DECISIONS,
  JOB_ADDRESS,
  LEGACY_SALTED_CLASS,
  listReleases,
  OFFICIAL_GRADE,
  OFFICIAL_REPORT_FILE,
  QUEUE_JOB_FILE,
  QUEUE_SECRET,
  RARE_MISTAKE,
  readArchive,
  readList,
  RUNS_WITH_BACKUPS,
  SALTED_CLASS,
  SUITE_TERMS,
  TERM,
} from '../../support/releases/recording.ts';
import { UpdatedClone } from '../../support/releases/updated-clone.ts';

/** A class table without its remarks, whose wording may change. */
const scores = (text: string) => text.split('\n').map((row) => row.split(',').slice(0, 2));

// The releases share a clone, so that each command is bundled only once.
const clone = new UpdatedClone('pre-1.0');
afterAll(() => clone.remove());

describe.each(listReleases().filter(isTestedRelease))('%s: stored data', (release) => {
  const words = readList(release, 'words');
  // CI treats skipped tests as failures, so don't register tests for commands the release lacked.
  const ifOffered = (command: string) => words.filter((word) => word === `command ${command}`);
  const since120 = words.filter((word) => word === 'rule lab7 agreement');
  const since130 = words.filter((word) => word === 'flag grade --like-node');
  const isSince150 = OFFICIAL_REPORT_FILE in readArchive(release);
  const since150 = isSince150 ? [release] : [];
  beforeEach(() => clone.reset(release));

  test.runIf(isTested('lab1'))('progress shows its scores, even after grading again', async () => {
    const before = await clone.type('progress');
    expect(before.stdout).toMatch(/Lab 1 .* 25\/100 .* A ✓/);
    expect(before.stderr).toBe('');
    await clone.grade('1b-ghost');
    expect((await clone.type('progress')).stdout).toMatch(/Lab 1 .* \d\d\/100 .* A ✓/);
  });

  test.runIf(isTested('lab3', 'lab7'))('its saved failures load intact and replay', async () => {
    const saved = clone.files.filter((file) => file.startsWith('.grades/failures/'));
    expect(saved).toContain('.grades/failures/3a-minority.json');
    for (const file of saved) {
      const { rule: _, rules, ...written } = JSON.parse(clone.read(file));
      expect(readSavedFailure(clone.path(file), LABS)).toMatchObject({
        ...written,
        rules: { length: rules.length },
      });
    }
    const line = 'replay .grades/failures/3a-minority.json';
    const other = await clone.type(line);
    expect(other.stdout).toMatch(
      /differs from the one in the saved failure\.\nThe course has changed/,
    );
    clone.makeMistake();
    const same = await clone.type(line);
    expect(same.stdout).toContain(`✗ ${readSavedFailure(clone.path(line.slice(7)), LABS).rule}`);
    expect(same.stdout).not.toMatch(/run differs from/);
    expect(same.code).toBe(1);
  });

  test.runIf(isTested('lab3'))('hint and explain use its last report', async () => {
    for (const command of ['hint', 'explain']) {
      const { stdout, stderr, code } = await clone.type(command);
      expect([code, stderr]).toEqual([0, '']);
      expect(stdout).toMatch(/leader-votes/);
    }
  });

  test.runIf(isTested('lab3'))(
    '--verify of its report says that the course has changed',
    async () => {
      const { stderr, code } = await clone.type('grade 3a-minority --verify .grades/lab3.json');
      expect(stderr).toMatch(
        /match the report: .*\nThe course has changed: that was (an earlier version|version 1)/,
      );
      expect(stderr).not.toContain('the code has changed');
      expect(code).toBe(1);
    },
  );

  test
    .runIf(isTested('lab6'))
    .each(words.filter((word) => word === 'scenario lab6 6d-few-messages'))(
    'its costs are read, and not recorded twice',
    async () => {
      const before = clone.read('.grades/costs.txt');
      await clone.grade('6d-few-messages');
      const after = clone.read('.grades/costs.txt');
      expect(after.slice(0, before.length)).toBe(before);
      expect(after.slice(before.length)).not.toContain(before.trim());
    },
  );

  test.each(ifOffered('journal'))('its journal can be read and appended to', async () => {
    await clone.type('journal Another-thing.');
    expect((await clone.type('journal')).stdout).toMatch(
      /Half-is-no-majority\.[^]*Another-thing\./,
    );
  });

  test.runIf(isTested('lab1')).each(ifOffered('class'))(
    'a class keeps its table and its journal',
    async () => {
      const [table, journal] = [
        clone.read('released/grades.csv'),
        clone.read('released/grades.jsonl'),
      ];
      const line =
        'class released/submissions lab1b --only 1b-ghost --seeds 1 --out released/grades.csv';
      const { code, stdout, stderr } = await clone.type(line);
      expect(code).toBe(0);
      expect(scores(clone.read('released/grades.csv'))).toEqual(scores(table));
      expect(stdout + stderr).not.toMatch(/cannot be read|damaged/);
      expect(clone.read('released/grades.jsonl').slice(0, journal.length)).toBe(journal);
    },
  );

  test.runIf(IS_FULL_RUN).each(words.filter((word) => word === 'flag class --decisions'))(
    'its decisions still define a team and exclude a folder',
    async () => {
      const decisions = clone.read('released/teams.decisions.csv');
      const readScores = () => clone.read('released/teams.csv').match(/,\w+,\d*,/g);
      const before = readScores();
      expect(before).toEqual([
        expect.stringMatching(/^,ada,\d/),
        expect.stringMatching(/^,cy,\d/),
        ',dee,,',
      ]);
      for (const end of ['csv', 'jsonl']) fs.rmSync(clone.path(`released/teams.${end}`));
      expect((await clone.type(CLASS_WITH_DECISIONS)).code).toBe(0);
      expect(readScores()).toEqual(before);
      expect(clone.read('released/teams.decisions.csv')).toBe(decisions);
    },
  );

  test.runIf(isTested('lab1')).each(words.filter((word) => word === 'flag class --late'))(
    'its ledger and decisions preserve attempts whose files were deleted',
    async () => {
      const readScores = () => clone.read('released/term.csv').match(/(?<=,)\w+,[\d.]*(?=,)/g);
      const before = readScores();
      expect(before).toEqual(['ada,4', 'bob,1', 'cy,4.5']);
      const { entries } = JSON.parse(clone.read('released/term.ledger.json'));
      fs.rmSync(clone.path('released/submissions'), { recursive: true });
      fs.appendFileSync(clone.path('released/term.decisions.csv'), ',ada,on time,,2026-03-06,,\n');
      const { code, stdout, stderr } = await clone.type(TERM.at(-1) ?? '');
      // A ledger that records the course version shows that the deleted attempts need a regrade.
      expect(code, stdout + stderr).toBe(isSince150 ? 1 : 0);
      expect((stdout + stderr).includes('from different versions of the tests')).toBe(isSince150);
      expect(readScores()).toEqual(['ada,5', 'bob,1', 'cy,4.5']);
      const kept = JSON.parse(clone.read('released/term.ledger.json')).entries;
      expect(kept.slice(0, 2)).toEqual(entries.slice(0, 2));
    },
  );

  test.runIf(isTested('lab7')).each(since120)(
    "a failure of its suite's custom rule replays",
    async () => {
      const saved = clone.files.filter((file) => file.startsWith('.grades/suites/'));
      expect(saved).toHaveLength(1);
      const replayed = await clone.type(`replay ${saved[0]}`);
      expect([replayed.code, replayed.stdout]).toEqual([1, expect.stringContaining('✗ unique')]);
    },
  );

  test.runIf(isTested('lab7')).each(since120)(
    'its stamps and claims are read, and grading appends only changes',
    async () => {
      const readAll = () => ['stamps', 'claims'].map((one) => clone.read(`.grades/${one}.txt`));
      const [stamps = '', claims] = readAll();
      expect(claims).toContain('lab7 A loss claimed');
      await clone.grade('7a-loss');
      const [newStamps = '', newClaims] = readAll();
      expect([newStamps.slice(0, stamps.length), newClaims]).toEqual([stamps, claims]);
      expect(stamps).not.toContain(
        /^lab7 7a-loss .*/m.exec(newStamps.slice(stamps.length))?.[0] ?? '?',
      );
    },
  );

  test.runIf(isTested('lab7')).each(since130)(
    'a failure of its --like-node library replays',
    async () => {
      const { code, stdout } = await clone.type('replay .grades/failures/7c-loss.json');
      expect([code, stdout]).toEqual([1, expect.stringContaining('✗ linearizable')]);
    },
  );

  test.runIf(IS_FULL_RUN).each(since130)('a class reuses the salt in its ledger', async () => {
    const table = clone.read('released/salted.csv');
    const { code, stdout, stderr } = await clone.type(SALTED_CLASS);
    expect([code, stdout + stderr]).toEqual([0, expect.stringContaining('Reusing --salt')]);
    expect((stdout + stderr).includes('keeps its seeds')).toBe(!isSince150);
    const { flags } = JSON.parse(clone.read('released/salted.ledger.json'));
    expect(Object.values(flags)).toMatchObject([{ salt: 'pepper' }]);
    expect(scores(clone.read('released/salted.csv'))).toEqual(scores(table));
  });

  test.runIf(isTested('lab1')).each(since130)(
    'a failure from its second look replays',
    async () => {
      clone.makeMistake(RARE_MISTAKE);
      const found = clone.files.find((file) => file.startsWith('.grades/found/'));
      const { code, stdout } = await clone.type(`replay ${found}`);
      expect([code, stdout]).toEqual([1, expect.stringContaining('✗ no-throw')]);
    },
  );

  const since140 = QUEUE_JOB_FILE in readArchive(release) ? [release] : [];

  test.runIf(IS_FULL_RUN).each(since140)(
    'its tables that a suite filled keep their columns and scores',
    async () => {
      const readTables = () =>
        ['gradebook-out', 'suite'].map((name) =>
          parseCsv(clone.read(`released/${name}.csv`)).map((row) => row.slice(0, 4)),
        );
      const before = readTables();
      const withoutSuite = SUITE_TERMS[0].replace(/ --suites.*/, '');
      // Only since 1.5.0 does the ledger say which suite filled a column.
      const { code: first, stdout: out, stderr: error } = await clone.type(withoutSuite);
      expect([first, readTables()], out + error).toEqual([isSince150 ? 0 : 2, before]);
      if (!isSince150) expect(error).toContain('--suites');
      // An older ledger learns the suite from these runs, and then needs no flag either.
      for (const line of isSince150 ? SUITE_TERMS : [...SUITE_TERMS, withoutSuite]) {
        const { code, stdout, stderr } = await clone.type(line);
        expect([code, readTables()], stdout + stderr).toEqual([0, before]);
      }
    },
  );

  test.runIf(IS_FULL_RUN).each(since140)(
    'its queue job is graded with the suite that it carries',
    async () => {
      const packed = JSON.parse(clone.read(QUEUE_JOB_FILE));
      const { suite, ...job } = unpack(packed, JOB_ADDRESS, isSince150 ? QUEUE_SECRET : '');
      const result = await useQueuedSuite(suite, (one) => gradeJob(GradeJob.parse(job), 1, one));
      expect(result.scenarios.map(({ verdict }) => verdict)).toEqual(['pass']);
    },
  );

  test.runIf(isTested('lab3')).each(since150)(
    'its salt selects the same seed, which its seed key replays',
    async () => {
      clone.makeMistake();
      const readReplay = (report: string) => JSON.parse(report).scenarios[0].failure.homeReplay;
      const replay = readReplay(clone.read(OFFICIAL_REPORT_FILE));
      expect(readReplay((await clone.type(OFFICIAL_GRADE)).stdout)).toBe(replay);
      const { code, stdout } = await clone.type(replay.replace(/npm run (.*) -- /, '$1 '));
      expect([code, stdout]).toEqual([1, expect.stringContaining('✗ leader-votes')]);
    },
  );

  test.runIf(IS_FULL_RUN).each(since150)(
    'a column that it took over from 1.4.0 keeps the older seeds',
    async () => {
      const table = clone.read('released/legacy-salted.csv');
      const { code, stdout, stderr } = await clone.type(LEGACY_SALTED_CLASS);
      expect([code, stdout + stderr]).toEqual([0, expect.stringContaining('keeps its seeds')]);
      expect(scores(clone.read('released/legacy-salted.csv'))).toEqual(scores(table));
    },
  );

  const since160 = 'released/columns.ledger.json' in readArchive(release) ? [release] : [];

  test.runIf(isTested('lab1')).each(since160)(
    'a renamed column that another part took over gets its scores, edits and reviews back',
    async () => {
      const readScores = () =>
        parseCsv(clone.read('released/columns.csv'))
          .slice(1)
          .map((row) => row.slice(2).join());
      expect(readScores()).toEqual(['ada,30,', 'bob,0,', 'cy,25,']);
      // Bob's zero and the decision without effect were reported already, so both runs exit with 0.
      const moved = await clone.type(`${CLASS_WITH_COLUMNS} lab1b --column Spare`);
      expect(moved.code, moved.stdout + moved.stderr).toBe(0);
      expect(readScores()).toEqual(['ada,13,30', 'bob,0,30', 'cy,25,30']);
      // This names the column by its earlier title, and changes a score that was imported.
      fs.appendFileSync(clone.path('released/columns.decisions.csv'), ',cy,style,Remote,,-1\n');
      const adjusted = await clone.type(`${CLASS_WITH_COLUMNS} lab1a`);
      expect(adjusted.code, adjusted.stdout + adjusted.stderr).toBe(0);
      expect(readScores()).toEqual(['ada,13,30', 'bob,0,30', 'cy,24,30']);
    },
  );

  const since170 = 'released/backed-up.before-2.csv' in readArchive(release) ? [release] : [];

  test.runIf(IS_FULL_RUN).each(since170)('its numbered backups undo a mistaken run', async () => {
    const readScores = (name: string) =>
      clone.read(`released/${name}.csv`).match(/(?<=,)\w+,\d+(?=,)/g);
    expect(readScores('backed-up')).toEqual(['ada,5', 'bob,5', 'cy,5']);
    for (const backup of ['backed-up.before', 'backed-up.before-2']) {
      clone.reset();
      fs.renameSync(clone.path(`released/${backup}.csv`), clone.path('released/backed-up.csv'));
      const { stdout, stderr } = await clone.type(RUNS_WITH_BACKUPS[1]);
      expect(stdout + stderr).toContain(`You restored ${backup}.csv`);
      expect(readScores('backed-up')).toEqual(['ada,5', 'bob,0', 'cy,5']);
    }
  });

  test.runIf(isTested('lab1')).each(since170)(
    'its copies of the answers can be graded, and are never overwritten',
    async () => {
      const copies = clone.files.filter((file) => file.startsWith('.grades/answers/'));
      const before = copies.map((file) => clone.read(file));
      const { unedited, edited } = ANSWER_COPIES;
      expect((await clone.type(`solution ${edited}`)).stdout).toContain(
        `--entry .grades/answers/${edited}-2`,
      );
      const { score, of } = await clone.grade(`${unedited} --entry .grades/answers/${unedited}`);
      expect([score > 0, score]).toEqual([true, of]);
      expect(copies.map((file) => clone.read(file))).toEqual(before);
    },
  );

  test.runIf(IS_FULL_RUN).each(ifOffered('cluster'))(
    'a cluster resumes from its disks',
    async () => {
      const readLog = () =>
        (readJournals(clone.path('released/cluster/n1')).cells['log'] as { entries: unknown[] })
          .entries;
      const before = readLog();
      expect(before.length).toBeGreaterThan(1);
      const { code } = await clone.type('cluster lab3 --data released/cluster', (out) =>
        /leader/.test(out),
      );
      expect(code).toBe(0);
      expect(readJournals(clone.path('released/cluster/n1')).life).toBe(2);
      // The last entry may not have been committed.
      expect(readLog().slice(0, before.length - 1)).toEqual(before.slice(0, -1));
    },
  );

  test.runIf(IS_FULL_RUN).each(ifOffered('cluster'))(
    "a damaged disk stops a cluster from starting, and isn't modified",
    async () => {
      const file = clone.path('released/cluster/n2/journal-1');
      const bytes = fs.readFileSync(file).fill('x', 60, 64);
      fs.writeFileSync(file, bytes);
      const { stderr, code } = await clone.type('cluster lab3 --data released/cluster', (out) =>
        /leader/.test(out),
      );
      expect(stderr).toMatch(/^The cluster cannot start: .*journal-1 is damaged at byte \d+/);
      expect([code, fs.readFileSync(file)]).toEqual([2, bytes]);
    },
  );
});
