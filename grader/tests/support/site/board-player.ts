/** Plays "Break it" on a program by looking at the board and pressing its buttons. */
import { createDice } from '#harness';
import type { BoardMove } from '../../../engine/protocol/board-task.ts';
import { formatMove, type Position, type MoveButton } from '../../../site/game/own/position.ts';
import type { PlayedBoard } from '../../../site/game/own/play-board.ts';
import type { PlayMoves } from '../../../tools/bench/board.ts';

export class BoardPlayer {
  readonly moves: BoardMove[] = [];
  played!: PlayedBoard;
  readonly #play: PlayMoves;

  private constructor(play: PlayMoves) {
    this.#play = play;
  }

  static async start(play: PlayMoves) {
    const player = new BoardPlayer(play);
    player.played = await play([]);
    return player;
  }

  get board() {
    return this.played.board as Position;
  }

  get isOver() {
    return this.board.harm !== undefined || this.played.problem !== undefined;
  }

  get flying() {
    return this.board.flights.filter(({ state }) => state === 'flying');
  }

  listOffers(): MoveButton[] {
    const { nodeOffers, linkOffers, flights, saveOffers } = this.board;
    const next = this.flying.length > 0 ? [{ text: 'Next', title: '', move: { do: 'next' } }] : [];
    return [
      ...(next as MoveButton[]),
      ...Object.values(nodeOffers).flat(),
      ...Object.values(linkOffers),
      ...flights.flatMap(({ offers }) => offers),
      ...saveOffers,
    ].filter(({ isDisabled }) => !isDisabled);
  }

  can(key: string) {
    return this.listOffers().some(({ move }) => formatMove(move) === key);
  }

  /** Presses buttons, named as by `formatMove`. Does nothing once the game is over. */
  async press(...keys: string[]) {
    for (const key of keys) {
      if (this.isOver) return;
      const offer = this.listOffers().find(({ move }) => formatMove(move) === key);
      if (!offer) throw new Error(`The board doesn't offer "${key}". ${this.board.story}`);
      this.moves.push(offer.move);
      this.played = await this.#play([...this.moves]);
    }
  }

  card(node: string) {
    return this.board.cards.find((card) => card.node === node) as Position['cards'][number];
  }

  hasChip(node: string, text: string, stage: string) {
    const chips = this.card(node).lines.flatMap((line) => line.chips);
    return chips.some((chip) => chip.text.includes(text) && chip.stage === stage);
  }

  /** Presses Next until nothing is in flight. */
  async deliver(isDone = () => false) {
    for (let i = 0; i < 10 && this.flying.length > 0 && !isDone(); i++) await this.press('next');
    return isDone() || this.isOver;
  }

  /** Delivers messages, and fires these timers in turn whenever there are none. */
  async drive(nodes: string[], isDone: () => boolean) {
    for (let i = 0; i < 16 && !(await this.deliver(isDone)); i++) {
      const node = nodes[i % nodes.length];
      await this.press(this.can(`wait ${node}`) ? `wait ${node}` : `timeout ${node}`);
    }
    return isDone();
  }

  elect(node: string) {
    return this.drive([node], () => this.card(node).isInCharge === true);
  }

  /** Makes the first call of a game. Returns whether it was completed. */
  async completeCall(lab: string) {
    if (lab === 'lab1') {
      await this.press('call client deposit');
      return this.drive(['bank', 'client'], () => this.hasChip('client', ': ok', 'done'));
    }
    if (lab === 'lab4') {
      await this.press(this.can('call c1 append') ? 'call c1 append' : 'call n1 append');
      return this.drive(['n1', 'c1'], () => this.hasChip('c1', 'found nothing', 'done'));
    }
    await this.elect('n1');
    await this.deliver();
    await this.press('call n1 write');
    return this.drive(['n1'], () => this.hasChip('n1', 'x1', 'done'));
  }

  /** Picks a kind of move, and then a move of that kind. */
  async playRandomly(seed: string, count: number) {
    const dice = createDice(seed, 'moves');
    const weights = { next: 10, call: 4, timeout: 3, restart: 5, heal: 4, release: 2 };
    while (this.moves.length < count && !this.isOver) {
      const moves = this.listOffers().map(({ move }) => move);
      const kinds = [...new Set(moves.map((move) => move.do))].flatMap((kind) =>
        Array<string>(weights[kind as keyof typeof weights] ?? 1).fill(kind),
      );
      const kind = dice.pick(kinds);
      await this.press(formatMove(dice.pick(moves.filter((move) => move.do === kind))));
    }
  }
}

/** Ways to harm a Raft that lacks a safeguard. Each adapts to the program's design. */
export const RAFT_ATTACKS = {
  async 'saved vote'(player: BoardPlayer) {
    await player.press('cut n1 n3');
    await player.elect('n1');
    await player.press('cut n1 n2', 'crash n2', 'restart n2');
    await player.elect('n3');
  },
  async 'log comparison'(player: BoardPlayer) {
    await player.press('cut n3 n1,n2');
    await player.completeCall('lab3');
    await player.press('cut n1 n2', 'heal n2 n3', 'crash n2', 'restart n2');
    await player.elect('n3');
  },
  async 'Figure 8'(player: BoardPlayer) {
    await player.elect('n1');
    await player.press('cut n1 n2,n3', 'call n1 write');
    await player.elect('n3');
    await player.press('cut n2 n3', 'call n3 write', 'timeout n1', 'timeout n3');
    await player.press('crash n1', 'restart n1', 'heal n1 n2');
    await player.elect('n1');
    await player.drive(['n1'], () => player.hasChip('n1', 'x1', 'done'));
    await player.press('cut n1 n2', 'crash n2', 'restart n2');
    await player.press('crash n3', 'restart n3', 'heal n2 n3');
    await player.elect('n3');
  },
};

/** The edits that remove those safeguards from the sample program. */
export const REMOVED_SAFEGUARDS = {
  'saved vote': ['...(votedFor !== saved.votedFor && { votedFor }),', ''],
  'log comparison': ['own: LogEnd): boolean {', 'own: LogEnd): boolean { return true;'],
  'Figure 8': ['termAt(log, index) === currentTerm;', 'true;'],
} as const;
