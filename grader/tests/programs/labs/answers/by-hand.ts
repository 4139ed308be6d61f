/** The moves in the keys of notes/questions.md, in the page's words, and the harm that they do. */
import { formatMove } from '../../../../site/game/own/position.ts';
import { openBoard } from '../../../../tools/bench/board.ts';
import { BoardPlayer } from '../../../support/site/board-player.ts';

/** Finds buttons by their labels, as a reader does. */
class Reader {
  readonly player: BoardPlayer;
  /** The labels of the buttons that have been pressed. */
  readonly pressed = new Set<string>();

  constructor(player: BoardPlayer) {
    this.player = player;
  }

  async #press(label: string, offers) {
    if (this.player.isOver) return;
    const offer = offers.findLast(({ text }) => text === label);
    if (!offer) throw new Error(`There is no "${label}" button. ${this.player.board.story}`);
    this.pressed.add(label);
    await this.player.press(formatMove(offer.move));
  }

  async press(node: string, ...labels: string[]) {
    for (const label of labels) await this.#press(label, this.player.board.nodeOffers[node]);
  }

  /** Presses a button on the latest message to a node. `Deliver` picks a held message. */
  pressMessage(to: string, label: string) {
    const state = label === 'Deliver' ? 'held' : 'flying';
    const flights = this.player.board.flights.filter((one) => one.send.to === to);
    const offers = flights.flatMap((one) => (one.state === state ? one.offers : []));
    return this.#press(label, offers);
  }

  crashBeforeLastSave() {
    return this.#press('Crash just before', this.player.board.saveOffers);
  }

  /** Presses Next until `isDone`, or until no message is in flight. */
  async next(isDone = () => false) {
    this.pressed.add('Next');
    await this.player.deliver(() => isDone() || this.player.isOver);
  }

  /** Presses a node's Timer and delivers everything, until `isDone`. */
  async repeat(node: string, isDone: () => boolean) {
    await this.next();
    for (let left = 16; left > 0 && !isDone() && !this.player.isOver; left--) {
      await this.press(node, 'Timer');
      await this.next();
    }
  }

  finishCall(client: string) {
    return this.repeat(client, () => !this.player.card(client).hasTimer);
  }

  async deposit() {
    await this.press('client', 'Deposit 10');
    await this.finishCall('client');
  }

  untilBankPays() {
    const { figure } = this.player.card('bank');
    return this.next(() => this.player.card('bank').figure !== figure);
  }

  elect(node: string) {
    return this.repeat(node, () => this.player.card(node).isInCharge === true);
  }

  async electAgain(node: string) {
    await this.repeat(node, () => !this.player.card(node).isInCharge);
    await this.elect(node);
  }

  untilApplied(node: string) {
    return this.repeat(node, () => this.player.hasChip(node, 'x1', 'done'));
  }

  async commitWithoutN3(before = async () => {}) {
    await this.press('n3', 'Cut off');
    await this.elect('n1');
    await before();
    await this.press('n1', 'Write');
    await this.untilApplied('n1');
  }

  async electWithoutN1(node: string) {
    await this.player.press('cut n1 n2', 'heal n2 n3');
    await this.elect(node);
  }

  append(leader: string) {
    const hasClerk = this.player.board.nodeOffers['c1'].some(({ text }) => text === 'Append');
    return hasClerk ? this.press('c1', 'Append') : this.press(leader, 'Append here');
  }
}

/** Each returns the rule for the harm that the board must then show. */
const MOVES: Record<string, (reader: Reader) => Promise<string>> = {
  async '1.2'(reader) {
    await reader.deposit();
    await reader.press('client', 'Crash', 'Restart');
    await reader.deposit();
    return 'own-reply';
  },
  async '1.3'(reader) {
    await reader.press('client', 'Deposit 10', 'Timer');
    await reader.next();
    return 'at-most-once';
  },
  async '1.4'(reader) {
    await reader.press('client', 'Deposit 10');
    await reader.untilBankPays();
    await reader.crashBeforeLastSave();
    await reader.press('bank', 'Restart');
    await reader.finishCall('client');
    return 'at-most-once';
  },
  async '1.5'(reader) {
    await reader.press('client', 'Deposit 10');
    await reader.pressMessage('bank', 'Copy');
    await reader.finishCall('client');
    await reader.deposit();
    await reader.pressMessage('bank', 'Deliver');
    return 'at-most-once';
  },
  async '1.6'(reader) {
    await reader.press('durable', 'Intend');
    await reader.untilBankPays();
    await reader.pressMessage('durable', 'Lose');
    await reader.press('durable', 'Crash', 'Restart');
    await reader.untilBankPays();
    return 'at-most-once';
  },
  async '3.1'(reader) {
    await reader.player.press('cut n1 n3');
    await reader.press('n1', 'Timer');
    await reader.next(() => reader.player.hasChip('n2', 'for n1', 'kept'));
    await reader.pressMessage('n1', 'Hold');
    await reader.press('n1', 'New term');
    await reader.pressMessage('n2', 'Lose');
    await reader.elect('n3');
    await reader.pressMessage('n1', 'Deliver');
    return 'election-safety';
  },
  async '3.2'(reader) {
    await reader.player.press('cut n1 n3');
    await reader.press('n1', 'Timer');
    await reader.next(() => reader.player.hasChip('n2', 'for n1', 'kept'));
    await reader.press('n2', 'Crash', 'Restart');
    await reader.elect('n3');
    return 'election-safety';
  },
  async '3.3'(reader) {
    await reader.commitWithoutN3();
    await reader.electWithoutN1('n3');
    return 'leader-completeness';
  },
  async '3.4'(reader) {
    await reader.commitWithoutN3(async () => {
      await reader.press('n1', 'Timer');
      await reader.pressMessage('n2', 'Hold');
    });
    await reader.pressMessage('n2', 'Deliver');
    await reader.electWithoutN1('n2');
    return 'leader-completeness';
  },
  async '3.5'(reader) {
    for (const node of ['n1', 'n3']) {
      await reader.elect(node);
      await reader.press(node, 'Cut off', 'Write');
    }
    await reader.player.press('heal n1 n2');
    await reader.electAgain('n1');
    await reader.untilApplied('n1');
    await reader.player.press('cut n1 n2', 'heal n2 n3');
    await reader.electAgain('n3');
    return 'leader-completeness';
  },
  async '3.6'(reader) {
    await reader.commitWithoutN3();
    await reader.press('n2', 'Crash', 'Restart');
    await reader.electWithoutN1('n3');
    return 'leader-completeness';
  },
  async '4.1'(reader) {
    await reader.press('n1', 'Cut off');
    await reader.elect('n2');
    await reader.append('n2');
    await reader.finishCall('c1');
    await reader.press('n1', 'Get here');
    await reader.next();
    return 'fresh-answers';
  },
  async '4.3'(reader) {
    await reader.append('n1');
    await reader.next(() => reader.player.card('n1').lines.at(-1)?.chips.length === 1);
    await reader.pressMessage('c1', 'Lose');
    await reader.finishCall('c1');
    return 'exactly-once';
  },
};

export async function playMoves(question: string, lab, entry: string, step: string) {
  const play = await openBoard(lab, entry, step, { showsCode: false });
  const reader = new Reader(await BoardPlayer.start(play));
  const rule = await MOVES[question](reader);
  const { harm, warning } = reader.player.board;
  return { rule, harm, warning, pressed: [...reader.pressed] };
}
