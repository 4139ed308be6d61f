/** Part C: the answers to the C1 table, and a scenario. Fill in the README's table first. */
import { runScenario } from '#kit';
import { defineScenario, matchSteps } from '#kit/lab5';
import { describe, expect, test } from 'vitest';
import { freeze, install, remove, type Holding } from './holdings.ts';

const STATE = 'the state';
type Held = Holding | undefined;

/** Builds a holding from a description such as `frozen for 5`. */
function parseHeld(text: string): Held {
  const [what] = text.split(' ');
  const num = Number(text.at(-1));
  if (what === 'never') return undefined;
  if (what === 'serving') return install(undefined, num, STATE);
  const { held } = freeze(install(undefined, num - 1, STATE), num);
  return what === 'frozen' ? held : remove(held, num);
}

function formatHeld(held: Held): string {
  if (!held) return 'never here';
  if (held.state === null) return `deleted for ${held.num}`;
  return held.isFrozen ? `frozen for ${held.num}` : `serving since ${held.num}`;
}

describe('C1: the holding and the returned state after a freeze for configuration 5', () => {
  test.each([
    ['serving since 3', 'frozen for 5', STATE],
    ['frozen for 5', 'frozen for 5', STATE],
    ['deleted for 5', 'deleted for 5', null],
    ['serving since 5', 'serving since 5', null],
    ['frozen for 7', 'frozen for 7', null],
    ['never here', 'never here', undefined],
    ['deleted for 3', 'deleted for 3', undefined],
    ['frozen for 3', 'frozen for 3', undefined],
  ])('the shard is %s', (before, after, state) => {
    const frozen = freeze(parseHeld(before), 5);
    expect([formatHeld(frozen.held), frozen.state]).toEqual([after, state]);
  });
});

describe('C1: the holding after an install for configuration 5', () => {
  test.each([
    ['frozen for 5', 'frozen for 5'],
    ['deleted for 5', 'deleted for 5'],
    ['serving since 7', 'serving since 7'],
    ['never here', 'serving since 5'],
    ['deleted for 3', 'serving since 5'],
    ['frozen for 3', 'serving since 5'],
  ])('the shard is %s', (before, after) => {
    expect(formatHeld(install(parseHeld(before), 5, 'another state'))).toBe(after);
  });

  test('a duplicate install does not overwrite the shard', () => {
    expect(install(parseHeld('serving since 5'), 5, 'another state')?.state).toBe(STATE);
  });
});

describe('C1: the holding after a delete for configuration 5', () => {
  test.each([
    ['frozen for 5', 'deleted for 5'],
    ['serving since 3', 'serving since 3'],
    ['serving since 5', 'serving since 5'],
    ['frozen for 7', 'frozen for 7'],
    ['frozen for 3', 'frozen for 3'],
    ['never here', 'never here'],
  ])('the shard is %s', (before, after) => {
    expect(formatHeld(remove(parseHeld(before), 5))).toBe(after);
  });
});

const halfMove = defineScenario({
  steps: ['C2'],
  points: 0,
  title: 'a second controller finishes a migration after the first crashes.',
  note: '19-sharding#controller-recovery',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startCluster({ groups: 2, controllers: 2 });
    story.startClients(['c1']);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    await story.append('c1');
    const lost = story.nemesis.drop(matchSteps('InstallShard'));
    void story.changeMap({ move: 0, to: 'g2' }, 'k1');
    await story.until(() => lost.count > 0);
    story.crash('k1');
    lost.lift();
    await story.move(1, 'g2', 'k2');
    await story.append('c1');
    await story.settle('c1');
  },
});

test('C2: a second controller finishes a migration after the first crashes', async () => {
  const { run, timeline } = await runScenario(halfMove, { lab: 'lab5' });
  expect(run.verdict, timeline()).toBe('pass');
});
