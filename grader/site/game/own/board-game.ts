/** One game of "Break it" on a student's own program. It runs in a sandboxed host. */
import { describeMessage, type EventOf, type NodeId, type TraceEvent } from '#harness';
import type { BoardMove } from '../../../engine/protocol/board-task.ts';
import type { RawRecording } from '../../../engine/protocol/messages.ts';
import type { TaskContext } from '../../../engine/host/tasks/task-context.ts';
import type { LabView, Painter } from '../../../viewer/lab-view.ts';
import { guardView } from '../../../viewer/run/guard-view.ts';
import { nameLink } from '../../figures/run/run-changes.ts';
import { describeMove } from './describe-move.ts';
import { formatMove, type Position, type MoveButton } from './position.ts';
import { ManualCluster, type Interruption } from './manual-cluster.ts';
import type { BoardLab } from './board-lab.ts';
import type { Message } from './manual-network.ts';
import { MoveButtons } from './move-buttons.ts';
import { Referee } from './referee.ts';

/** Limits on what happens by itself in one move, for programs that never fall silent. */
const MAX_ROUTINE_ROUNDS = 12;
const MAX_ROUTINE_TIMERS = 6;
const MAX_WAIT_TIMERS = 30;
/** Limits on what the board shows. */
const MAX_FLIGHTS = 60;
const MAX_SAVES = 8;
const MAX_SENTENCES = 6;
/** The board compares the last two positions, and each move may come with an interruption. */
const INSPECTED_MOVES = 4;

export class BoardGame {
  readonly #context: TaskContext;
  readonly #lab: BoardLab;
  readonly #step: string;
  /** The lab's cards and sentences, made safe for a program's malformed data. */
  readonly #view: LabView<readonly string[]>;
  readonly #paint: Painter;
  readonly #colors = new Map<number, number | undefined>();
  readonly #cluster: ManualCluster;
  readonly #buttons: MoveButtons;
  readonly #referee: Referee;
  #played = 0;
  #skipped = 0;
  #narration: string[] = [];
  /** The saves of the last move, unless it was interrupted already. */
  #saves: EventOf<'save'>[] = [];

  /** @param step the last step that the student has written */
  constructor(context: TaskContext, lab: BoardLab, step: string) {
    this.#context = context;
    this.#lab = lab;
    this.#step = step;
    this.#view = guardView<readonly string[]>({
      labels: context.kit.labels,
      stages: lab.stages,
      createPainter: lab.createPainter,
      initialState: [],
      follow: (_, event) => lab.follow(event),
      describeState: (_, nodes) => nodes.map((node) => lab.describe(node)),
    });
    this.#paint = this.#view.createPainter();
    this.#referee = new Referee(context.kit, lab, step);
    this.#cluster = new ManualCluster(context, lab, (event) => this.#observe(event));
    this.#buttons = new MoveButtons(this.#cluster, lab, step);
  }

  get #nodes(): NodeId[] {
    return Object.keys(this.#lab.roles);
  }

  #observe(event: TraceEvent): void {
    this.#referee.observe(event);
    this.#narration.push(...this.#view.follow([], event));
    const color = this.#paint(event);
    if (event.type === 'send') this.#colors.set(event.id, color);
    if (event.type === 'save') this.#saves.push(event);
    if (event.type === 'deliver' && event.late && !this.#lab.routine?.includes(event.message))
      this.#narration.push(
        `A reply reaches ${event.node} after its call has ended, so your code never sees it.`,
      );
    if (event.type === 'drop' && event.why === 'node-down' && !this.#lab.routine)
      this.#narration.push(`A message is lost because ${event.to} is down.`);
  }

  async start(): Promise<void> {
    const { world } = this.#cluster;
    this.#narration = ['You are the network, and your own code runs on the nodes.'];
    await this.#takeTurn(() => this.#cluster.run(() => this.#nodes.map((n) => world.startNode(n))));
    this.#cluster.inspect();
    this.#saves = [];
  }

  /** Plays more moves, until the game ends. The first one can't be an interruption. */
  async play(moves: readonly BoardMove[]): Promise<void> {
    for (let i = 0; i < moves.length && !this.#referee.harm && !this.#cluster.halt; i++) {
      const [move, next] = moves.slice(i) as [BoardMove, BoardMove?];
      const crash = next?.do === 'interrupt' ? next : undefined;
      this.#cluster.network.forgetPast();
      this.#saves = [];
      const isPossible = this.#isPossible(move);
      this.#narration = [isPossible ? describeMove(move) : 'The last move is no longer possible.'];
      this.#played += crash ? 2 : 1;
      const node = crash && this.#cluster.world.nodes.get(crash.node);
      const saveCount = node?.saveCount ?? 0;
      await this.#takeTurn(async () => (isPossible ? this.#perform(move) : undefined), crash);
      if (i >= moves.length - INSPECTED_MOVES) this.#cluster.inspect();
      if (!isPossible) this.#skipped++;
      if (!crash) continue;
      if ((node?.saveCount ?? 0) > saveCount + crash.save)
        this.#narration.push(describeMove(crash));
      else this.#skipped++;
      this.#saves = [];
      i++;
    }
  }

  async #takeTurn(act: () => Promise<void>, crash?: Interruption): Promise<void> {
    const cluster = this.#cluster;
    const play = (): Promise<void> => act().then(() => this.#passRoutineTraffic());
    await cluster.record(this.#played, play, crash);
    const inspections = this.#nodes
      .filter((node) => cluster.isUp(node))
      .flatMap((node) => this.#lab.listInspections?.(node) ?? []);
    if (inspections.length > 0)
      await cluster.run(() => inspections.map((call) => cluster.world.invoke(...call)));
    this.#referee.judge(this.#played);
  }

  #isPossible(move: BoardMove): boolean {
    if (move.do === 'next') return true;
    // After an edit, a link that one move cut may be cut already. That isn't worth mentioning.
    if (move.do === 'cut' || move.do === 'heal')
      return [move.node, ...move.others].every((node) => this.#nodes.includes(node));
    const offers = [
      ...this.#nodes.flatMap((node) => this.#buttons.ofNode(node)),
      ...this.#findMessages(move).flatMap((message) => this.#buttons.ofMessage(message)),
    ];
    return offers.some((offer) => !offer.isDisabled && formatMove(offer.move) === formatMove(move));
  }

  #findMessages(move: BoardMove): Message[] {
    if (!('number' in move)) return [];
    return this.#cluster.network.messages.filter(
      ({ send: { node, to, number }, state }) =>
        state === (move.do === 'release' ? 'held' : 'flying') &&
        node === move.from &&
        to === move.to &&
        number === move.number,
    );
  }

  async #perform(move: BoardMove): Promise<void> {
    const cluster = this.#cluster;
    const { world, network } = cluster;
    if (move.do === 'timeout') return this.#fireTimer(move.node);
    if (move.do === 'wait') return this.#waitForSave(move.node);
    const messages = move.do === 'next' ? network.listFlying() : this.#findMessages(move);
    if (move.do === 'next' && messages.length === 0)
      this.#narration.push('No message is in flight.');
    return cluster.run(() => {
      for (const message of messages)
        if (move.do === 'lose') network.lose(message);
        else if (move.do === 'hold') message.state = 'held';
        else if (move.do === 'copy') network.holdCopy(message);
        else this.#deliver(message);
      if (move.do === 'crash') world.crash(move.node);
      if (move.do === 'restart') world.startNode(move.node);
      if ('others' in move) for (const other of move.others) network[move.do](move.node, other);
      if (move.do !== 'call') return;
      const call = this.#lab.listCalls(move.node).find(({ name }) => name === move.name);
      if (call) void world.invoke(...call.invocation);
    });
  }

  #deliver(message: Message): void {
    const { to } = message.send;
    if (this.#cluster.isUp(to)) this.#narration.push(`${to} gets “${this.#label(message).text}”.`);
    this.#cluster.network.deliver(message);
  }

  /** Runs a node's clock until it sends. A leader's routine heartbeats don't count. */
  async #fireTimer(node: NodeId): Promise<void> {
    const { network } = this.#cluster;
    const before = new Set(network.messages);
    const hasSent = (): boolean => network.messages.some((message) => !before.has(message));
    const isLeading = (): boolean =>
      this.#listCards().some((card) => card.node === node && card.isInCharge);
    const isRoutine = this.#lab.routine !== undefined && isLeading();
    if (isRoutine) {
      for (let i = 0; i < MAX_WAIT_TIMERS && !hasSent() && isLeading(); i++) {
        await this.#cluster.fireTimer(node);
        await this.#deliverRoutineMessages();
      }
    } else await this.#cluster.fireTimer(node);
    if (hasSent() || this.#cluster.halt) return;
    this.#narration.push(
      isRoutine ? 'It has nothing to tell a client.' : 'It has nothing to send.',
    );
  }

  async #waitForSave(node: NodeId): Promise<void> {
    const { network } = this.#cluster;
    let resent: Message[] = [];
    for (let i = 0; i < MAX_WAIT_TIMERS && this.#saves.length === 0; i++) {
      await this.#cluster.run(() => resent.map((message) => network.lose(message)));
      network.forgetPast();
      const before = network.messages.length;
      await this.#cluster.fireTimer(node);
      resent = network.messages.slice(before).filter(({ state }) => state === 'flying');
      if (!this.#cluster.isUp(node)) return;
    }
  }

  async #deliverRoutineMessages(): Promise<void> {
    const { network } = this.#cluster;
    const isRoutine = ({ send }: Message): boolean =>
      this.#lab.routine?.includes(send.message) === true;
    for (let round = 0; round < MAX_ROUTINE_ROUNDS; round++) {
      const messages = network.listFlying().filter(isRoutine);
      if (messages.length === 0) break;
      await this.#cluster.run(() => messages.map((message) => network.deliver(message)));
    }
    network.messages = network.messages.filter(
      (message) => !isRoutine(message) || message.state === 'flying' || message.state === 'held',
    );
  }

  async #passRoutineTraffic(): Promise<void> {
    const cluster = this.#cluster;
    const canTalk = (a: NodeId, b: NodeId): boolean =>
      cluster.isUp(a) && cluster.isUp(b) && !cluster.network.isCut(a, b);
    await this.#deliverRoutineMessages();
    for (let i = 0; i < MAX_ROUTINE_TIMERS && !cluster.halt; i++) {
      const node = this.#lab.routine?.findTimer(canTalk);
      if (node === undefined) return;
      await cluster.fireTimer(node);
      await this.#deliverRoutineMessages();
    }
  }

  #label({ send: { id, message } }: Message): { text: string; detail: string; color?: number } {
    const { describe = describeMessage } = this.#context.kit.labels;
    const whole = describe(message);
    const text = this.#lab.nameMessage(message) ?? whole;
    const color = this.#colors.get(id);
    return {
      text,
      detail: whole.replace(text, '').replace('  ', ' ').trim(),
      ...(color && { color }),
    };
  }

  #listSaveOffers(): MoveButton[] {
    const { describeSave } = this.#context.kit.labels;
    const saves = this.#lab.routine ? [] : this.#saves.slice(0, MAX_SAVES);
    return saves.map((event) => {
      const { node, cells } = event;
      const own = saves.filter((other) => other.node === node);
      const save = own.indexOf(event);
      const what = describeSave?.({}, cells) || Object.keys(cells).join(' and ');
      const which = own.length > 1 ? ` (save ${save + 1} of ${own.length})` : '';
      const title = `${node} saved ${what}${which}`;
      return { text: 'Crash just before', title, move: { do: 'interrupt', node, save } };
    });
  }

  #narrate(): string {
    const { network, halt } = this.#cluster;
    const sentences = [...new Set(this.#narration)].filter(Boolean).slice(0, MAX_SENTENCES);
    const hidden = network.messages.length - MAX_FLIGHTS;
    if (hidden > 0) sentences.push(`${hidden} more messages aren’t shown.`);
    const isIdle = !halt && !this.#referee.harm && network.listFlying().length === 0;
    for (const { node, hasTimer } of isIdle ? this.#listCards() : [])
      if (hasTimer && node && this.#cluster.isUp(node))
        sentences.push(`${node} has unfinished work, but nothing happens until you fire a timer.`);
    return sentences.join(' ');
  }

  #listCards(): Position['cards'] {
    const { harm } = this.#referee;
    return this.#view
      .describeState([], this.#nodes)
      .map((card) =>
        harm && card.node === harm.node ? { ...card, alarm: card.summary || 'harmed' } : card,
      );
  }

  readBoard(): Position {
    const nodes = this.#nodes;
    const { network, halt } = this.#cluster;
    const links = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => [a, b] as const));
    const steps = nodes.flatMap((node) => this.#lab.listCalls(node).map(({ from }) => from));
    return {
      nodes,
      stages: this.#lab.stages,
      cards: this.#listCards(),
      states: this.#cluster.describeStates(),
      down: nodes.filter((node) => !this.#cluster.isUp(node)),
      cuts: [...network.cuts],
      flights: network.messages.slice(0, MAX_FLIGHTS).map((message) => {
        const { send, state } = message;
        const offers = this.#buttons.ofMessage(message);
        return { send, state, isBlocked: false, offers, ...this.#label(message) };
      }),
      nodeOffers: Object.fromEntries(nodes.map((node) => [node, this.#buttons.ofNode(node)])),
      linkOffers: Object.fromEntries(
        links.map((link) => [nameLink(...link), this.#buttons.ofLink(...link)]),
      ),
      saveOffers: this.#listSaveOffers(),
      story: this.#narrate(),
      missingStep: steps.every((step) => step > this.#step) ? steps.toSorted()[0] : undefined,
      played: this.#played,
      skipped: this.#skipped,
      harm: this.#referee.harm,
      warning: this.#referee.warning,
      halt,
    };
  }

  /** Returns the code that ran in the last move. Call it once. */
  readRecording(): RawRecording {
    const recorded = this.#cluster.recorder?.finish(this.#context.kit.labels);
    const blame = { isStuck: false, blamesProvidedCode: false, blamesDependency: false };
    const { turns = [], completeFrom = 0 } = recorded ?? {};
    return { digest: '', ...blame, failedCalls: [], waits: [], turns, completeFrom };
  }
}
