/** Encodes a game as a URL fragment: `#level=pays-twice&v=1.3.0&call=client+deposit+1&now=1001`. */
import { listLinks, type RunChange } from '../../figures/run/run-changes.ts';
import { formatChange, parseChange, readNumber } from '../../figures/run/run-link.ts';
import type { Level } from '../level.ts';
import type { GameLab } from './game-lab.ts';
import {
  countRounds,
  MAX_MOVES,
  MAX_ROUNDS,
  NEW_GAME,
  ROUND,
  type Game,
  type Move,
} from './game.ts';

/** The length limit for a fragment, about twice what the longest game needs. */
const MAX_LENGTH = 10_000;
const RELEASE = /^\d{1,4}\.\d{1,4}\.\d{1,4}[\w.-]{0,20}$/;

export type GameLink = {
  /** The level's ID, or undefined if the link doesn't specify a level that this site has. */
  readonly level: string | undefined;
  readonly game: Game;
  readonly release?: string;
  /** An error message if the link is invalid, in which case `game` is a new game. */
  readonly problem?: string;
};

/** Formats a game's URL fragment. `now` comes last, so that a truncated link can be detected. */
export function formatGameLink(level: string, release: string, { moves, now }: Game): string {
  const words = new URLSearchParams({ level });
  if (now > 0)
    for (const [name, text] of [['v', release], ...moves.map(formatChange), ['now', `${now}`]])
      words.append(name ?? '', text ?? '');
  return `#${words}`;
}

function isPossible(move: RunChange, { roles, calls }: Pick<GameLab, 'roles' | 'calls'>): boolean {
  const isNode = (name: string): boolean => Object.hasOwn(roles, name);
  if ('for' in move || move.do === 'delay') return false;
  if ('number' in move)
    return isNode(move.from) && isNode(move.to) && Number.isInteger(move.number);
  if ('group' in move) return listLinks(move).every(([a, b]) => isNode(a) && isNode(b) && a !== b);
  if (move.do !== 'call') return isNode(move.node);
  // The bank node runs no client, so it can't make calls.
  return isNode(move.node) && move.node !== 'bank' && Object.hasOwn(calls, move.method);
}

/** @param findLab returns a level's system, or undefined if there is no such level */
export function parseGameLink(
  fragment: string,
  findLab: (level: string) => Pick<GameLab, 'roles' | 'calls'> | undefined,
): GameLink {
  const words = new URLSearchParams(fragment.slice(1, MAX_LENGTH));
  const id = words.get('level');
  const lab = findLab(id ?? '');
  const level = lab && id !== null ? id : undefined;
  const refuse = (problem: string): GameLink => ({ level, game: NEW_GAME, problem });
  // A fragment without parameters may be a heading anchor, so it isn't an error.
  if (id === null && !fragment.includes('=')) return { level, game: NEW_GAME };
  if (!lab)
    return refuse('This link is damaged or points to a level that this site does not have.');
  if (words.size === 1 && fragment.length < MAX_LENGTH) return { level, game: NEW_GAME };
  const [release, now] = [words.get('v') ?? '', readNumber(words.get('now') ?? undefined) ?? -1];
  const moves = [...words]
    .filter(([name]) => !['level', 'v', 'now'].includes(name))
    .map(([name, text]) => parseChange(name, text));
  if (fragment.length >= MAX_LENGTH || moves.length > MAX_MOVES || countRounds(now) > MAX_ROUNDS)
    return refuse(
      `This link is too long: a game has at most ${MAX_MOVES} moves and ${MAX_ROUNDS} rounds.`,
    );
  const isInTurn = (move: RunChange | undefined, i: number): move is Move =>
    move?.at !== undefined &&
    move.at % ROUND === i + 1 &&
    move.at > (moves[i - 1]?.at ?? 0) &&
    move.at <= now &&
    isPossible(move, lab);
  if (!RELEASE.test(release) || now % ROUND !== moves.length || !moves.every(isInTurn))
    return refuse('This link is damaged: part of it is missing or was changed.');
  return { level, game: { moves, now }, release };
}

/** Parses a level's stored solution. Returns an empty game if it has none. */
export function readSolution({ solution = '' }: Level): Game {
  const words = [...new URLSearchParams(solution)];
  const moves = words.flatMap(
    ([name, text]) => (parseChange(name, text) as Move | undefined) ?? [],
  );
  return { moves, now: Number(words.at(-1)?.[1] ?? 0) };
}
