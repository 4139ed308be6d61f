/**
 * Times how long a student waits after a save, with `npm start` and with `npm run grade`. Both run
 * in a terminal, on the worked answers. The times are wall-clock, so the cores must be idle.
 */
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findLab } from '../../../labs/run-scenario.ts';
import { editSource } from '../../edit-source.ts';
import { TmuxTerminal } from '../../tmux-terminal.ts';
import { CourseCopy } from './course-copy.ts';

/** What the student saves: a bug just after a pass, an edit that doesn't fix it, and the fix. */
export const MOMENTS = ['new', 'again', 'fixed'] as const;
export type Moment = (typeof MOMENTS)[number];
export type Waits = Record<Moment, number>;

type SaveCase = {
  /** The worked answers to install, each as a lab and a step. The last one is graded. */
  readonly answers: readonly (readonly [lab: string, step: string])[];
  readonly file: string;
  readonly correct: string;
  readonly wrong: string;
};

const RAFT = ['lab3', 'D3'] as const;
const STORE = ['lab4', 'C3'] as const;
const CASES: readonly SaveCase[] = [
  {
    answers: [['lab1', 'A1']],
    file: 'lab1-rpc/client.ts',
    correct: 'nextNumber++;',
    wrong: 'nextNumber;',
  },
  {
    answers: [['lab3', 'B3']],
    file: 'lab3-raft/replication.ts',
    correct: 'Math.min(leaderCommit, lastNew)',
    wrong: 'leaderCommit',
  },
  {
    answers: [RAFT, STORE],
    file: 'lab4-kv/server.ts',
    correct: 'String(index)',
    wrong: 'String(index % 5)',
  },
  {
    answers: [RAFT, STORE, ['lab5', 'B3']],
    file: 'lab5-sharding/holdings.ts',
    correct: ' && !held.isFrozen;',
    wrong: ';',
  },
];

const ROUNDS = 3;
const EXPLAINED = /^\s*(Code that|Read: )/m;
const PASSED = /Step \w+ passes/;
const MAX_WAIT_MS = 120_000;
/** How long the student reads before each save. The session goes on working meanwhile. */
const READING_MS: Waits = { new: 1000, again: 4000, fixed: 4000 };

/** @returns the time in ms */
async function waitUntil(terminal: TmuxTerminal, isDone: () => boolean): Promise<number> {
  const started = performance.now();
  while (!isDone()) {
    if (performance.now() - started > MAX_WAIT_MS)
      throw new Error(`gave up waiting, on this screen:\n${terminal.readScreen()}`);
    await sleep(10);
  }
  return performance.now() - started;
}

const waitFor = (terminal: TmuxTerminal, pattern: RegExp): Promise<number> =>
  waitUntil(terminal, () => pattern.test(terminal.readOutput()));

/** One case's course, in which a student saves one version after another. */
class SavingStudent {
  readonly #course = new CourseCopy();
  readonly #case: SaveCase;
  readonly #source: string;
  readonly step: string;
  #saveCount = 0;

  constructor(saveCase: SaveCase) {
    this.#case = saveCase;
    this.step = saveCase.answers.at(-1)?.join('').toLowerCase() ?? '';
    for (const [id, step] of saveCase.answers)
      this.#course.writeAnswer(findLab(id), step, `labs/${findLab(id).folder}/index.ts`);
    this.#source = fs.readFileSync(this.#file, 'utf8');
  }

  get #file(): string {
    return path.join(this.#course.folder, 'labs', this.#case.file);
  }

  /** Every version has different code, so that no cached result applies. */
  #save(moment: Moment): void {
    const { correct, wrong } = this.#case;
    const text = moment === 'fixed' ? this.#source : editSource(this.#source, correct, wrong);
    fs.writeFileSync(this.#file, `${text}Math.abs(${this.#saveCount++});\n`);
  }

  #open(...words: readonly string[]): TmuxTerminal {
    const options = { folder: this.#course.folder, rows: 50, columns: 110 };
    return new TmuxTerminal(['npm', '-s', ...words, this.step], options);
  }

  async #timeRounds(timeSave: (moment: Moment) => Promise<number>): Promise<Waits> {
    const waits: Record<Moment, number[]> = { new: [], again: [], fixed: [] };
    for (let round = 0; round < ROUNDS; round++)
      for (const moment of MOMENTS) waits[moment].push(await timeSave(moment));
    const findMedian = (moment: Moment): number =>
      waits[moment].toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)] ?? NaN;
    return { new: findMedian('new'), again: findMedian('again'), fixed: findMedian('fixed') };
  }

  async timeCommand(): Promise<Waits> {
    const timeSave = async (moment: Moment): Promise<number> => {
      this.#save(moment);
      await using terminal = this.#open('run', 'grade');
      const wait = await waitFor(terminal, moment === 'fixed' ? PASSED : EXPLAINED);
      await waitUntil(terminal, () => terminal.hasEnded);
      return wait;
    };
    // The first command bundles the grader.
    await timeSave('fixed');
    return this.#timeRounds(timeSave);
  }

  async timeSession(): Promise<Waits> {
    await using terminal = this.#open('start');
    await waitFor(terminal, /q quit/);
    const timeSave = async (moment: Moment): Promise<number> => {
      await sleep(READING_MS[moment]);
      terminal.forgetOutput();
      this.#save(moment);
      return waitFor(terminal, moment === 'fixed' ? PASSED : EXPLAINED);
    };
    await timeSave('fixed');
    return await this.#timeRounds(timeSave);
  }

  [Symbol.dispose](): void {
    this.#course.remove();
  }
}

export type SaveWaits = { readonly step: string; readonly command: Waits; readonly session: Waits };

/** Yields each case's median waits, in ms. */
export async function* measureSaveWaits(): AsyncGenerator<SaveWaits> {
  for (const saveCase of CASES) {
    using student = new SavingStudent(saveCase);
    const command = await student.timeCommand();
    yield { step: student.step, command, session: await student.timeSession() };
  }
}
