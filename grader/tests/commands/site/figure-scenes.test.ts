/** What the cluster diagram of a figure shows. */
import { expect, test } from 'vitest';
import { findLab } from '../../../labs/run-scenario.ts';
import { readScene } from '../../../site/figures/run/read-scene.ts';
import { NO_CHANGES } from '../../../site/figures/run/run-changes.ts';
import { runPlay } from '../../../site/figures/run/run-play.ts';
import type { Scene } from '../../../site/figures/run/scene.ts';
import type { LabView } from '../../../viewer/lab-view.ts';
import { ViewerState } from '../../../viewer/run/viewer-state.ts';
import { loadFigureLab } from './figure-lab.ts';

/** Runs a play, and returns the scene at each row of its diagram. */
async function listScenes(labId: string, playId: string): Promise<Scene[]> {
  const lab = findLab(labId);
  const { view } = (await import(`../../../labs/${lab.folder}/view.ts`)) as { view: LabView };
  const figureLab = { ...(await loadFigureLab(lab)), createInspector: view.createInspector };
  const play = figureLab.plays.find(({ id }) => id === playId);
  if (!play) throw new Error(`there is no play ${playId}`);
  const shownRun = await runPlay(figureLab, play, NO_CHANGES);
  const { events, outcome } = shownRun;
  const run = { name: '', events, eventCount: events.length, digest: outcome.digest };
  const viewerState = new ViewerState([run], view);
  return viewerState.run.rows.map((_, row) => {
    viewerState.select(row);
    return readScene(viewerState, view.labels, [], shownRun);
  });
}

const readLine = ({ cards }: Scene, node: string, name: string) =>
  cards
    .find((card) => card.node === node)
    ?.lines.find((line) => line.name === name)
    ?.chips.map(({ text }) => text);

test.each([
  ['lab1', 'ghost', 'bank', 'books', 'shop owned by alice'],
  ['lab1', 'second-answer', 'c1', 'calls', expect.stringContaining('status: declined')],
  ['lab3', 'late-vote', 'n1', 'last printed', 'I lead term 2'],
  ['lab4', 'asked-twice', 'n2', 'data', 'x = v1.v1'],
  ['lab4', 'lease', 'n1', 'lease', 'from 0 to 100 ms'],
  ['lab4', 'lease', 'n2', 'data', 'x = v2'],
  ['lab5', 'two-phases', 'g1', 'confirmed lock', 'a for c1#1'],
  ['lab5', 'old-lock', 'g2', 'confirmed lock', 'b for c2#1'],
  ['lab5', 'write-skew', 'db', 'at timestamp 2', 'b=-30'],
  ['lab5', 'write-skew', 'c3', 'last printed', 'read a=50 b=50'],
  ['lab5', 'too-late', 'g1', 'data of shard 0', 'a = v1.v2'],
  ['lab5', 'old-friend', 'g2', 'confirmed delete', '0 for 3'],
])('in %s, %s shows what its note discusses', async (lab, play, node, name, text) => {
  const scenes = await listScenes(lab, play);
  expect(scenes.flatMap((scene) => readLine(scene, node, name) ?? [])).toContainEqual(text);
});

test('a lock leaves the card when its transaction is decided', async () => {
  const scenes = await listScenes('lab5', 'two-phases');
  expect(readLine(scenes.at(-1), 'g1', 'confirmed lock')).toBeUndefined();
});

test('a node with methods of its own is not called a client', async () => {
  const { cards } = (await listScenes('lab1', 'two-generals')).at(-1);
  expect(cards.map(({ summary }) => summary)).toEqual(['', '']);
});

test('a message to a node that the story plays leaves the link when it arrives', async () => {
  const scenes = await listScenes('lab5', 'first-move');
  const isFlying = ({ flights }: Scene) =>
    flights.some(({ send, state }) => send.to === 'k1' && state === 'flying');
  expect([scenes.some(isFlying), isFlying(scenes.at(-1))]).toEqual([true, false]);
});

test('a link that a story cuts for a while is whole before and after', async () => {
  const counts = (await listScenes('lab1', 'fallacy-topology')).map(({ cuts }) => cuts.size);
  expect(counts.filter((count, i) => count !== counts[i - 1])).toEqual([0, 1, 0]);
});

test('a message of plain data is labeled with its first key', async () => {
  const [flight] = (await listScenes('lab1', 'split')).flatMap(({ flights }) => flights);
  expect(flight).toMatchObject({ text: 'work', detail: '{work: 100}' });
});
