import { expect, test } from 'vitest';
import { NodeFacts, WorldFacts } from '../../../kit/facts.ts';
import { Watchers } from '../../../kit/watchers.ts';

const createWorld = () => new WorldFacts((id) => new NodeFacts(id));
const save = { node: 'n1', life: 1, save: 0, cells: {} };

test('a node is blocked until its last save is durable', () => {
  const world = createWorld();
  world.observe({ type: 'start', at: 0, node: 'n1', life: 1 });
  world.observe({ type: 'save', at: 10, ...save, bytes: 0 });
  world.observe({ type: 'save', at: 12, ...save, bytes: 0 });
  world.observe({ type: 'durable', at: 15, ...save });
  expect(world.node('n1').isBlocked).toBe(true);
  world.observe({ type: 'durable', at: 20, ...save });
  expect(world.node('n1').isBlocked).toBe(false);
  expect(world.node('n1').awakeTime(30)).toBe(20);
});

test('a crash clears pending saves but not a pause', () => {
  const world = createWorld();
  const node = world.node('n1');
  world.observe({ type: 'start', at: 0, node: 'n1', life: 1 });
  world.observe({ type: 'save', at: 1, ...save, bytes: 0 });
  world.observe({ type: 'pause', at: 2, node: 'n1' });
  world.observe({ type: 'crash', at: 3, node: 'n1', life: 1 });
  world.observe({ type: 'start', at: 4, node: 'n1', life: 2 });
  expect([node.isUp, node.isAwake, node.isBlocked, node.openSaves]).toEqual([true, false, true, 0]);
  world.observe({ type: 'resume', at: 9, node: 'n1' });
  expect([node.isAwake, node.isBlocked, node.awakeSince]).toEqual([true, false, 9]);
});

test('random loss restarts the calm period, but a partition affects only its link', () => {
  const world = createWorld();
  world.observe({ type: 'calm', at: 100 });
  world.observe({ type: 'drop', at: 200, id: 1, from: 'n1', to: 'n2', why: 'cut' });
  expect(world.calmSince).toBe(100);
  expect([world.lastCutBetween('n2', 'n1'), world.lastCutBetween('n1', 'n3')]).toEqual([
    200,
    undefined,
  ]);
  world.observe({ type: 'drop', at: 300, id: 2, from: 'n1', to: 'n3', why: 'loss' });
  expect(world.calmSince).toBe(300);
  world.observe({ type: 'calm', at: 400 });
  expect(world.hasCutLinks).toBe(false);
});

test('watchers are notified in order, and only of events that they handle', () => {
  const notified: string[] = [];
  type Events = { onStart?: (node: string) => void; onEnd?: () => void };
  const watchers = new Watchers<Events>([
    { onStart: (node) => notified.push(`first ${node}`) },
    { onEnd: () => notified.push('end') },
    { onStart: (node) => notified.push(`second ${node}`) },
  ]);
  watchers.notify('onStart', 'n1');
  expect(notified).toEqual(['first n1', 'second n1']);
});
