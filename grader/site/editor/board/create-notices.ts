/** Tells the player what their moves have done to the program. */
import { button, html } from '../../../viewer/page/dom.ts';
import type { Finding, Position } from '../../game/own/position.ts';
import type { BoardHost } from './board-host.ts';
import type { BoardAnswer } from './board-messages.ts';
import { createPlace } from './turn-list.ts';

const createBox = (kind: string, ...content: readonly (Node | string)[][]): HTMLElement =>
  html('div', { class: `finding ${kind}` }, ...content.map((line) => html('p', {}, ...line)));

const nameRule = ({ rule }: Finding): HTMLElement => html('small', {}, rule && ` (rule ${rule})`);

function createHarm(harm: Finding): HTMLElement {
  const { headline, text, expectedUntil } = harm;
  const lines = [[html('strong', {}, headline)], [text, nameRule(harm)]];
  if (!expectedUntil) return createBox('harm', ...lines);
  const excuse =
    `Your program doesn’t have to survive these moves until step ${expectedUntil}. If you have ` +
    'written that step, change “Last step written”.';
  return createBox('expected', ...lines, [excuse]);
}

/** After its move, a warning shrinks to one line, to leave room for the messages. */
function createWarning(warning: Finding, { harm, played }: Position): HTMLElement {
  const { node, headline, text, move } = warning;
  const isNew = move === played;
  const when = move === 0 ? ' before your first move' : ` in move ${move}`;
  const lead = html('b', {}, `${node} broke a rule${isNew ? '' : when}: `);
  if (!isNew) return createBox('warning', [lead, headline]);
  const prompt = harm ? [] : [['Keep playing: can you turn this into harm for a client?']];
  return createBox('warning', [lead, headline], [text, nameRule(warning)], ...prompt);
}

function createProblem(answer: BoardAnswer, host: BoardHost, build: () => void): HTMLElement[] {
  const { problem, needsBundler, isUnbuilt, board } = answer;
  if (!problem) return [];
  const { text, place } = problem;
  const source = place && host.read().files[place.file]?.split('\n')[place.line - 1]?.trim();
  const quote = place ? [[createPlace(place, host), ' ', html('code', {}, source ?? '')]] : [];
  const advice = [
    isUnbuilt ? 'Your moves will be replayed once it builds. ' : '',
    board?.played ? 'Edit your code, or take the move back.' : '',
    board?.played === 0 ? 'Edit your code to start the game.' : '',
    needsBundler ? button('Try the full compiler (5 MB)', build) : '',
  ];
  return [createBox('problem', [html('strong', {}, text)], ...quote, advice)];
}

/**
 * Describes a replay on changed code. It never says that a bug is fixed: an edit can defeat one
 * sequence of moves and leave the bug.
 * @param before the board before the edit
 */
function describeReplay(board: Position, before: Position | undefined): string {
  const { played, skipped, halt } = board;
  const isGone = before?.harm ? !board.harm : before?.warning && !board.warning && !board.harm;
  const moves = `${played} ${played === 1 ? 'move' : 'moves'}`;
  return [
    before && played > 0 && `Replayed ${moves} on your current code.`,
    skipped > 0 &&
      `${skipped} of the moves ${skipped === 1 ? 'was' : 'were'} skipped as no longer possible.`,
    isGone &&
      !halt &&
      `They no longer ${before?.harm ? 'do that harm' : 'break that rule'}, but other moves ` +
        'still might. Grade your code to test it.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** @param build builds the code with the full bundler */
export function createNotices(
  answer: BoardAnswer,
  beforeEdit: Position | undefined,
  host: BoardHost,
  build: () => void,
): HTMLElement[] {
  const { board } = answer;
  const replay = board && describeReplay(board, beforeEdit);
  const isStopped = answer.problem !== undefined;
  return [
    ...createProblem(answer, host, build),
    ...(board?.harm ? [createHarm(board.harm)] : []),
    ...(board?.warning && !isStopped ? [createWarning(board.warning, board)] : []),
    ...(replay && !isStopped ? [createBox('replay', [replay])] : []),
  ];
}
