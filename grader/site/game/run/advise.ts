/** Suggests the player's next move. Only buttons that are currently enabled are suggested. */
import { countSteps, type Level, type Step } from '../level.ts';
import { formatGameLink, readSolution } from './game-link.ts';
import { addMove, addRound, listStages, type Game } from './game.ts';
import { formatKey, Offers, type MoveOffer } from './offers.ts';
import { playGame, type Opponent, type Position } from './play-game.ts';

/** `key` identifies the button that `text` recommends. */
export type Advice = { readonly text: string; readonly key?: string };
type Choice = Required<Advice> & { readonly result: Game };

/** How many moves to look ahead. This is enough to finish any tutorial level. */
const MAX_CUED_MOVES = 12;

function describeOffer({ text, intent }: MoveOffer, { flights, nodes }: Position): string {
  if ('node' in intent) return `Press ${text}${nodes.length > 2 ? ` on ${intent.node}` : ''}.`;
  if ('group' in intent)
    return nodes.includes(intent.rest) ? `${text} (✂).` : `Press ${text} on ${intent.group}.`;
  const { from, to, number } = intent;
  const flight = flights.find(
    ({ send }) => send.node === from && send.to === to && send.number === number,
  );
  return `Press ${text} on “${from} → ${to} ${flight?.text}”.`;
}

function listChoices(level: Level, game: Game, position: Position): Choice[] {
  const offers = new Offers(level, game, position);
  const moves = offers.list().map((offer) => ({
    key: formatKey(offer.intent),
    text: describeOffer(offer, position),
    result: addMove(game, offer.intent),
  }));
  const next = { key: 'next', text: 'Press Next.', result: addRound(game) };
  return offers.canAdvance ? [next, ...moves] : moves;
}

const findStep = ({ steps }: Level, { gameEvents }: Position): Step | undefined =>
  steps[countSteps(steps, gameEvents)];

/** The next move of the stored solution, if the player has followed it so far. */
function findSolutionMove(level: Level, game: Game, position: Position): Choice | undefined {
  const serialize = (one: Game): string => formatGameLink(level.id, '', one);
  const stages = new Set(listStages(readSolution(level)).map(serialize));
  return listChoices(level, game, position).find(({ result }) => stages.has(serialize(result)));
}

/**
 * Finds the move that the current tutorial step recommends. Returns undefined if the player can no
 * longer win by following the tutorial.
 */
async function findCuedMove(
  level: Level,
  opponent: Opponent,
  game: Game,
  position: Position,
  movesLeft = MAX_CUED_MOVES,
): Promise<Choice | undefined> {
  const choices = listChoices(level, game, position);
  const cues = findStep(level, position)?.cue?.split(', ') ?? [];
  const [choice] = cues.flatMap((cue) => choices.filter(({ key }) => key.startsWith(cue)));
  if (!choice || movesLeft === 0) return undefined;
  const after = await playGame(opponent, choice.result);
  if (after.harm) return choice;
  return (await findCuedMove(level, opponent, choice.result, after, movesLeft - 1)) && choice;
}

export async function advise(
  level: Level,
  opponent: Opponent,
  game: Game,
  position: Position,
): Promise<Advice> {
  const { tip = '' } = findStep(level, position) ?? {};
  if (level.solution === undefined) return { text: tip };
  const choice =
    findSolutionMove(level, game, position) ??
    (await findCuedMove(level, opponent, game, position));
  // If there's no move to suggest, keep the wording neutral: the player may still be able to win.
  const { key, text } = choice ?? {
    key: 'back',
    text: 'Stuck? Press Back until a move is suggested.',
  };
  return { key, text: `${tip} ${text}` };
}
