import { expect, test } from 'vitest';
import { findSkeleton } from '../../../course/skeletons.ts';
import { LABS } from '../../../labs/index.ts';
import { CLIENT, tryClass, within, type Files } from '../../support/class/try-class.ts';

const GOSSIP = 'labs/lab6-gossip/gossip.ts';
const REQUIRED = LABS.filter(({ elective }) => !elective).map(({ id }) => id);
const clone = within('a', { [CLIENT]: '70', [GOSSIP]: findSkeleton(GOSSIP) ?? '' });

async function listColumns(files: Files, labs: readonly string[] = []): Promise<string[]> {
  const [header = []] = (await tryClass(undefined, files, { labs })).read('grades.csv');
  return header.filter((name) => name.startsWith('lab'));
}

test('an elective with only starter code gets no column', async () => {
  expect(await listColumns(clone)).toEqual(REQUIRED);
});

test('an elective gets a column if it is requested or someone has started it', async () => {
  expect(await listColumns(clone, ['lab1', 'lab6'])).toEqual(['lab1', 'lab6']);
  const files = { ...clone, ...within('b', { 'gossip.ts': '55' }) };
  expect(await listColumns(files)).toEqual([...REQUIRED, 'lab6'].toSorted());
  const [header = [], ...rows] = (await tryClass(undefined, files, { labs: [] })).read(
    'grades.csv',
  );
  expect(rows.at(-1)?.[header.indexOf('lab6')]).toBe('55');
});

const STORE = { 'replicated-store.ts': '40 createStore' };
const RAFT = { 'raft.ts': '80', 'log.ts': '80' };

/** Grades one submission, and returns its nonempty scores by column name. */
async function readScores(files: Files, ...labs: string[]): Promise<Record<string, string>> {
  const { read } = await tryClass(undefined, within('a', files), { labs });
  const [header = [], row = []] = read('grades.csv');
  const cells = header.map((name, i) => [name, row[i] ?? ''] as const);
  return Object.fromEntries(cells.filter(([name, cell]) => name.startsWith('lab') && cell !== ''));
}

test('a Raft with helper files named like Lab 7 files is still graded as Lab 3', async () => {
  const helpers = { 'consensus.ts': '1', 'register.ts': '2' };
  const beside = { 'raft.ts': '80', ...helpers };
  expect(await readScores(beside, 'lab3')).toEqual({ lab3: '80' });
  expect(await readScores(beside)).toEqual({ lab3: '80' });
  expect(await listColumns(within('a', { ...RAFT, ...within('lib', helpers) }))).toEqual(REQUIRED);
  expect(await readScores({ ...RAFT, ...STORE }, 'lab3')).toEqual({ lab3: '80' });
});

test('a Lab 7 store with helpers named like Lab 3 files is still graded as Lab 7', async () => {
  expect(await readScores({ ...STORE, ...RAFT }, 'lab7')).toEqual({ lab7: '40' });
  expect(await readScores({ 'replicated-store.ts': '5', ...RAFT }, 'lab7')).toEqual({ lab7: '5' });
  const both = { ...within('raft', RAFT), ...within('project', { ...STORE, 'log.ts': '1' }) };
  expect(await readScores(both)).toEqual({ lab3: '80', lab7: '40' });
});
