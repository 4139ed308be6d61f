import { describe, expect, test } from 'vitest';
import { createDice } from '#harness';
import { LABS } from '../../../labs/index.ts';
import { readSource } from '../../../site/course.ts';
import { listRules } from '../../../site/game/build.ts';
import { countSteps, type Level } from '../../../site/game/level.ts';
import { LEVELS } from '../../../site/game/levels.ts';
import { findProgramFiles } from '../../../site/game/programs.ts';
import { advise } from '../../../site/game/run/advise.ts';
import { formatGameLink, parseGameLink, readSolution } from '../../../site/game/run/game-link.ts';
import {
  addMove,
  addRound,
  findLastMove,
  goBack,
  listStages,
  MAX_MOVES,
  NEW_GAME,
  type Game,
} from '../../../site/game/run/game.ts';
import { narrate } from '../../../site/game/run/narrate.ts';
import { formatKey, Offers } from '../../../site/game/run/offers.ts';
import { findOpponent, type Programs } from '../../../site/game/run/opponents.ts';
import { playGame, type Position } from '../../../site/game/run/play-game.ts';
import * as systems from '../../../site/game/run/systems.ts';
import { parsePage } from '../../../publish/markdown.ts';
import { readRecordedGames } from '../../support/releases/recording.ts';
import { TEST_TIMEOUT } from '../../../tools/vitest/test-timeout.ts';

const starts: Record<string, unknown[]> = {};
for (const level of LEVELS)
  for (const file of findProgramFiles(level))
    (starts[level.id] ??= []).push(((await import(file)) as { start: unknown }).start);
const programs = { starts, systems, rules: await listRules(LEVELS) } as unknown as Programs;

const find = (id: string): Level => LEVELS.find((level) => level.id === id) as Level;
const play = (level: Level, game: Game, isCorrect = false) =>
  playGame(findOpponent(level, programs, isCorrect), game);
const findLab = (id: string) => find(id) && findOpponent(find(id), programs).lab;
const listIntents = (level: Level, game: Game, position: Position) =>
  new Offers(level, game, position).list().map(({ intent }) => intent);

/**
 * Plays the semicolon-separated moves in `keys`. Each move presses the button whose intent starts
 * with that text, and `>` presses Next.
 */
async function press(id: string, keys: string) {
  let game = NEW_GAME;
  for (const key of keys.split('; ')) {
    const offered = listIntents(find(id), game, await play(find(id), game));
    const intent = offered.find((one) => Object.values(one).join(' ').startsWith(key));
    if (key !== '>' && !intent) throw new Error(`${key} is not offered`);
    game = intent ? addMove(game, intent) : addRound(game);
  }
  return play(find(id), game);
}

test.each(LEVELS.filter(({ solution }) => solution))(
  'the solution to $id beats the buggy program but not the correct one',
  async (level) => {
    const game = readSolution(level);
    const stages = listStages(game);
    for (const [i, stage] of stages.slice(0, -1).entries()) {
      const position = await play(level, stage);
      expect(position.harm).toBeUndefined();
      const { at: _, ...intent } = findLastMove(stages[i + 1] ?? game) ?? { at: 0 };
      if ('do' in intent) expect(listIntents(level, stage, position)).toContainEqual(intent);
      else expect(position.flights.map(({ state }) => state)).toContain('flying');
      if (i === stages.length - 2)
        expect(countSteps(level.steps, position.gameEvents)).toBe(level.steps.length - 1);
    }
    const { harm, cards } = await play(level, game);
    expect(Object.keys(findLab(level.id).harms)).toContain(harm?.rule);
    expect(cards.filter(({ alarm }) => alarm)).not.toEqual([]);
    expect(await play(level, game, true)).toMatchObject({ harm: undefined, hint: undefined });
    const link = formatGameLink(level.id, '1.2.3', game);
    expect(parseGameLink(link, findLab)).toEqual({ level: level.id, game, release: '1.2.3' });
  },
);

test('every level that a lab part refers to exists', () => {
  const named = LABS.flatMap(({ parts }) => parts.flatMap(({ level }) => level ?? []));
  expect(named).toContain('figure-8');
  for (const id of named) expect(find(id), id).toBeDefined();
});

test('each level links to an existing section of a note', () => {
  for (const {
    note: [name, anchor],
  } of LEVELS)
    expect([...parsePage(readSource(`notes/${name}.md`)).anchors]).toContain(anchor);
});

/** To play more games, run `GAMES=300 npm test site/game`. */
const GAMES = Number(process.env['GAMES'] ?? 4);

test.each(['late-copy', 'real-raft', 'broken-promise', 'back-in-time'])(
  'random games of %s never break the correct program, and their links round-trip',
  async (id) => {
    const level = find(id);
    const kinds = new Set<string>();
    for (let seed = 0; seed < GAMES; seed++) {
      const dice = createDice(String(seed), id);
      let game = NEW_GAME;
      for (let turn = 0; turn < 30; turn++) {
        const position = await play(level, game, true);
        const link = formatGameLink(id, '1.2.3', game);
        expect(position.harm ?? position.hint, link).toBeUndefined();
        expect(narrate(game, position), link).not.toMatch(/undefined|null|NaN|fails an assertion/);
        expect(parseGameLink(link, findLab).game).toEqual(game);
        const offered = listIntents(level, game, position);
        const kind = dice.pick([...new Set(offered.map((one) => one.do))]);
        const intent = dice.pick(offered.filter((one) => one.do === kind));
        const isFlying = position.flights.some(({ state }) => state === 'flying');
        game = isFlying && dice.chance(0.6) ? addRound(game) : addMove(game, intent);
        kinds.add(findLastMove(game)?.do ?? 'next');
      }
    }
    expect(kinds.size).toBeGreaterThanOrEqual(9);
  },
  Math.max(TEST_TIMEOUT, GAMES * 2000),
);

/** Lists the enabled buttons, and the game state that results from pressing each one. */
function listButtons(level: Level, game: Game, position: Position) {
  const offers = new Offers(level, game, position);
  return [
    ...offers
      .list()
      .map(({ text, intent }) => ({ text, key: formatKey(intent), result: addMove(game, intent) })),
    ...(offers.canAdvance ? [{ text: 'Next', key: 'next', result: addRound(game) }] : []),
    ...(game.now > 0 ? [{ text: 'Back', key: 'back', result: goBack(game) }] : []),
  ];
}

const BUTTON_NAMES = new RegExp(
  '\\b(Next|Back|Deposit|Retry|Election|Heartbeat|Write|Read|Propose|' +
    'Crash|Restart|Cut|Reconnect|Repair|Lose|Hold|Copy|Deliver)\\b',
  'g',
);

test.each(LEVELS)(
  'after random moves in $id, advice names only enabled buttons, and wins',
  async (level) => {
    for (let seed = 0; seed < GAMES / 2; seed++) {
      const dice = createDice(String(seed), level.id);
      let game = NEW_GAME;
      for (let turn = 0; turn < 12 || level.solution; turn++) {
        const position = await play(level, game);
        if (position.harm) break;
        const link = formatGameLink(level.id, '1.2.3', game);
        const { key, text } = await advise(level, findOpponent(level, programs), game, position);
        const buttons = listButtons(level, game, position);
        const advised = buttons.find((one) => one.key === key);
        // Ignore quoted text, which names a message rather than a button.
        const named = text.replace(/“.*”/, '').match(BUTTON_NAMES);
        expect(named, link).toEqual(advised?.text.match(BUTTON_NAMES) ?? null);
        expect(turn, link).toBeLessThan(50);
        const isRandom = turn < 12 && dice.chance(0.5);
        game = (advised && !isRandom ? advised : dice.pick(buttons)).result;
      }
    }
  },
  Math.max(TEST_TIMEOUT, GAMES * 2000),
);

describe('in a game', () => {
  const ELECT = 'timeout n1; >; >; >; >';

  test('no timer fires by itself', async () => {
    const { flights, cards } = await press('real-raft', `${ELECT}${'; >'.repeat(20)}`);
    expect(flights).toEqual([]);
    expect(cards.map(({ summary }) => summary)).toEqual(['leader', 'follower', 'follower']);
  });

  test('a partition drops messages in flight, but not a copy that the player holds', async () => {
    const keys = 'timeout n1; copy n1 n2; cut n1 n2,n3; heal n1 n2,n3; >';
    const { flights, gameEvents } = await press('real-raft', keys);
    expect(flights.map(({ state }) => state)).toEqual(['held']);
    expect(gameEvents.map(({ kind }) => kind)).not.toContain('votes');
  });

  test('a broken rule is only a hint, and an entry in memory is not lost', async () => {
    const keys = `${ELECT}; call n1; >; >; timeout n2; >; >`;
    const { harm, hint, cards } = await press('unsaved-entry', keys);
    expect([harm, hint?.rule]).toEqual([undefined, 'ack-durable']);
    expect(cards[1]).toMatchObject({ summary: 'leader' });
  });

  test('two requests that arrive in the same round are both shown', async () => {
    const { cards, harm } = await press('pays-twice', 'call; timeout; >');
    expect([cards[1]?.figure, cards[1]?.alarm, harm?.rule]).toEqual([
      '20',
      'paid #1 twice',
      'at-most-once',
    ]);
  });

  test('the bank shows which requests it remembers', async () => {
    const read = async (id: string, keys: string) =>
      (await press(id, keys)).cards[1]?.lines[1]?.chips.map(({ text }) => text);
    expect(await read('short-memory', 'call; >')).toEqual(['#1']);
    expect(await read('short-memory', 'call; >; crash')).toEqual([]);
    expect(await read('late-copy', 'call; >; call; >; crash')).toEqual(['#2']);
  });

  test('the narration says why the bank remembers nothing after paying a late copy', async () => {
    const game = readSolution(find('late-copy'));
    const position = await play(find('late-copy'), game);
    expect(position.cards[1]?.lines[1]?.chips).toEqual([]);
    expect(narrate(game, position)).toContain('already acknowledged #1');
  });

  test('Back undoes a move or a round, and stops at the start', () => {
    const moved = addMove(NEW_GAME, { do: 'timeout', node: 'n1' });
    expect(goBack(addRound(moved))).toEqual(moved);
    expect(goBack(goBack(moved))).toEqual(NEW_GAME);
  });
});

describe('a link', () => {
  const link = formatGameLink('figure-8', '1.2.3', readSolution(find('figure-8')));

  test('from an earlier release still wins its level', async () => {
    const links = readRecordedGames().flatMap((recorded) => recorded.links);
    expect(links.length).toBeGreaterThan(5);
    for (const old of links) {
      const { level = '', game, problem } = parseGameLink(old, findLab);
      expect(problem, old).toBeUndefined();
      expect((await play(find(level), game)).harm, old).toBeDefined();
    }
  });

  test('that is truncated or too long is rejected with an explanation', () => {
    for (let length = link.indexOf('&') + 2; length < link.length; length++)
      expect(parseGameLink(link.slice(0, length), findLab).problem).toMatch(/damaged/);
    const many = link + '&timeout=n1+1'.repeat(MAX_MOVES);
    for (const huge of [many, link + 'x'.repeat(1e6), link.replace(/now=\d+/, 'now=1e300')])
      expect(parseGameLink(huge, findLab)).toMatchObject({
        level: 'figure-8',
        problem: expect.stringMatching(/too long/) as string,
      });
    expect(parseGameLink('#level=constructor', findLab).problem).toMatch(/points to a level/);
    expect(parseGameLink('#text', findLab)).toEqual({ level: undefined, game: NEW_GAME });
  });

  test('with random corruption is either rejected or playable', async () => {
    const dice = createDice('1', 'links');
    const pieces = [
      '',
      '&',
      '=',
      '+',
      '%',
      '-1',
      '1e9',
      '.5',
      'n4',
      'n2',
      '__proto__',
      'pause',
      'call',
      'restart',
      '<b>',
      '7',
    ];
    const counts = { refused: 0, played: 0 };
    for (let i = 0; i < 400; i++) {
      const words = link.split(/\b/);
      const damaged = words.with(Math.floor(dice.uniform() * words.length), dice.pick(pieces));
      const { level, game, problem } = parseGameLink(damaged.join(''), findLab);
      if (problem === undefined && level !== undefined) await play(find(level), game);
      else expect(game).toEqual(NEW_GAME);
      counts[problem === undefined ? 'played' : 'refused']++;
    }
    expect(counts.played).toBeGreaterThan(0);
    expect(counts.refused).toBeGreaterThan(300);
  });
});
