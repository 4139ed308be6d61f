/** The UI for playing one level: the cluster diagram, the controls, and the narration and hints. */
import { button, html, moveFocus } from '../../../viewer/page/dom.ts';
import { createLinkButton } from '../../figures/page/link-button.ts';
import { createLegend, Picture, type Offer } from '../../figures/page/picture.ts';
import { prefersReducedMotion } from '../../figures/page/ring.ts';
import { countSteps, type Level } from '../level.ts';
import { advise, type Advice } from '../run/advise.ts';
import { readSolution } from '../run/game-link.ts';
import {
  addMove,
  addRound,
  findLastMove,
  goBack,
  listStages,
  NEW_GAME,
  type Game,
} from '../run/game.ts';
import { narrate } from '../run/narrate.ts';
import { formatKey, Offers, type MoveOffer } from '../run/offers.ts';
import { findOpponent, type Programs } from '../run/opponents.ts';
import { playGame, type Position } from '../run/play-game.ts';
import { celebrate, createHint, createLabLink, createOutcome, createSteps } from './outcome.ts';

export type LevelContext = {
  readonly levels: readonly Level[];
  readonly programs: Programs;
  createLink(level: Level, game: Game): string;
  onWin(level: Level): void;
  onChange(level: Level, game: Game): void;
};

/** The delay between the steps of a replay. */
const REPLAY_STEP_MS = 1000;

export class LevelView {
  readonly #element: HTMLElement;
  readonly #context: LevelContext;
  readonly #story = html('p', { class: 'story', 'aria-live': 'polite' });
  readonly #next = button('Next', () => this.#advance(), { class: 'next', 'data-key': 'next' });
  readonly #back = button('Back', () => this.#goBack(), { 'data-key': 'back' });
  readonly #again = button('Start over', () => this.open(this.#level, NEW_GAME), {
    'data-key': 'again',
  });
  readonly #picture = new Picture(
    html('div', { class: 'console' }, this.#story, this.#again, this.#back, this.#next),
  );
  #level!: Level;
  #game: Game = NEW_GAME;
  /** The game being replayed, or undefined if the player is in control. */
  #replayed: Game | undefined;
  #isCorrect = false;
  #isHintRequested = false;
  #isPaused = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(element: HTMLElement, context: LevelContext) {
    this.#element = element;
    this.#context = context;
    this.#find('board').replaceChildren(this.#picture.element);
    const keys = { ArrowRight: this.#next, ArrowLeft: this.#back };
    for (const [key, one] of Object.entries(keys)) one.ariaKeyShortcuts = key;
    [this.#next.title, this.#back.title] = ['Deliver all messages in flight (→)', 'Undo (←)'];
    element.addEventListener('keydown', (event) => {
      if (event.altKey || event.metaKey || event.target instanceof HTMLInputElement) return;
      keys[event.key as keyof typeof keys]?.click();
    });
  }

  #find(name: string): HTMLElement {
    return this.#element.querySelector(`.${name}`) ?? html('div');
  }

  /**
   * @param replay `playing` replays `game` from the start, and `shared` opens its last position. In
   * either case, a win isn't recorded until the player takes over
   */
  open(level: Level, game: Game, replay?: 'playing' | 'shared', isCorrect = false): void {
    if (level !== this.#level) this.#isHintRequested = false;
    [this.#level, this.#isCorrect] = [level, isCorrect];
    this.#replayed = replay && game;
    this.#isPaused = replay === 'shared';
    const number = this.#context.levels.indexOf(level) + 1;
    const mistake = isCorrect ? 'This is the correct program, with the same moves.' : level.mistake;
    const goal = isCorrect ? 'See why the attack no longer works.' : level.goal;
    const texts = {
      ...level,
      goal,
      number: `Level ${number}`,
      mistake,
      setting: level.setting ?? '',
    };
    for (const name of ['number', 'title', 'setting', 'mistake', 'goal'] as const)
      this.#find(name).textContent = texts[name];
    this.#find('to-lab').replaceChildren(createLabLink(level));
    this.#element.classList.toggle('correct', isCorrect || level.solution === undefined);
    // Scroll back to the introduction. On a phone, the buttons that open a level are far below it.
    if (this.#element.dataset['now']) this.#find('brief').scrollIntoView({ block: 'nearest' });
    void this.#show(replay === 'playing' ? NEW_GAME : game, false);
  }

  /** The replay's next state, if there is one. */
  get #ahead(): Game | undefined {
    return this.#replayed && listStages(this.#replayed).find(({ now }) => now > this.#game.now);
  }

  #advance(): void {
    const ahead = this.#ahead;
    if (ahead) void this.#show(ahead, true);
    else this.#play(addRound(this.#game));
  }

  /** Undoes one move or round, and pauses the replay if there is one. */
  #goBack(): void {
    this.#isPaused = true;
    void this.#show(goBack(this.#game), false);
  }

  #play(game: Game): void {
    this.#replayed = undefined;
    void this.#show(game, true);
  }

  async #show(game: Game, isMoving: boolean): Promise<void> {
    clearTimeout(this.#timer);
    this.#game = game;
    const opponent = findOpponent(this.#level, this.#context.programs, this.#isCorrect);
    const level = this.#level;
    const position = await playGame(opponent, game);
    const advice = await advise(level, opponent, game, position);
    // Discard the result if the player pressed another button in the meantime.
    if (game !== this.#game || level !== this.#level) return;
    const offers = new Offers(level, game, position);
    const move = findLastMove(game);
    const hadFocus = this.#element.contains(document.activeElement);
    this.#next.disabled = !this.#ahead && !offers.canAdvance;
    this.#back.disabled = this.#again.disabled = game.now === 0;
    const share = createLinkButton(this.#context.createLink(level, game));
    // A link always opens the program that has the bug.
    share.disabled = game.now === 0 || this.#isCorrect;
    this.#find('share').replaceChildren(share);
    this.#picture.show(position, this.#offer(game, offers), isMoving, opponent.lab.stages);
    if (isMoving && move?.do === 'timeout') this.#picture.fireTimer(move.node);
    this.#story.textContent = narrate(game, position);
    this.#find('legend').replaceChildren(...createLegend(opponent.lab));
    this.#find('hint').replaceChildren(...createHint(position, opponent));
    this.#guide(position, advice);
    // After the first move, scroll past the introduction so that the board is visible on a phone.
    if (game.now === 1 && isMoving) this.#find('board').scrollIntoView({ block: 'nearest' });
    this.#conclude(position, isMoving);
    const focusable = [':focus:not(:disabled)', '.cue', '.picture button:enabled'];
    if (hadFocus)
      moveFocus(
        focusable.map((one) => this.#element.querySelector<HTMLElement>(one)).find(Boolean),
      );
    if (!this.#replayed && !this.#isCorrect) this.#context.onChange(level, game);
    if (this.#ahead && !this.#isPaused)
      this.#timer = setTimeout(() => this.#advance(), REPLAY_STEP_MS);
    this.#element.dataset['now'] = String(game.now);
  }

  #offer(game: Game, offers: Offers) {
    const toOffer = ({ intent, ...shown }: MoveOffer): Offer => ({
      ...shown,
      key: formatKey(intent),
      // Ignore clicks on stale buttons from an earlier game state.
      act: () => game === this.#game && this.#play(addMove(game, intent)),
    });
    return {
      ofNode: (node: string) => offers.ofNode(node).map(toOffer),
      ofLink: (a: string, b: string) => offers.ofLink(a, b).map(toOffer),
      ofFlight: (flight: Position['flights'][number]) => offers.ofFlight(flight).map(toOffer),
    };
  }

  /** Updates the progress checklist and the advice for the next move. */
  #guide(position: Position, advice: Advice): void {
    const { steps, solution } = this.#level;
    const done = position.harm ? steps.length : countSteps(steps, position.gameEvents);
    const isPlaying = !this.#replayed && !position.harm && !this.#isCorrect;
    const isAdvised = isPlaying && (this.#isHintRequested || steps[done]?.cue !== undefined);
    const listed = this.#isCorrect || solution === undefined ? [] : steps;
    this.#find('progress').replaceChildren(...createSteps(listed, done, isAdvised));
    this.#element.querySelector('.cue')?.classList.remove('cue');
    const coach = this.#find('coach');
    const nudge = (): void => {
      this.#isHintRequested = true;
      this.#guide(position, advice);
      coach.focus();
    };
    const watch = (): void => this.open(this.#level, readSolution(this.#level), 'playing');
    if (isAdvised) {
      this.#element.querySelector(`[data-key="${advice.key}"]`)?.classList.add('cue');
      const offer = solution === undefined ? [] : [button('Watch a winning game', watch)];
      coach.replaceChildren(html('span', {}, advice.text), ...offer);
    } else if (isPlaying) coach.replaceChildren(button('Stuck? Get a hint', nudge));
    else if (this.#ahead) coach.replaceChildren(this.#describeReplay());
    else coach.replaceChildren(...this.#offerReplay(position));
  }

  /** At the last position of someone else's game, offers to show how it got there. */
  #offerReplay({ harm }: Position): HTMLElement[] {
    const game = this.#replayed;
    if (!game || this.#isCorrect) return [];
    const text = harm
      ? 'This is how the game ended.'
      : 'This game is unfinished. Make any move to take over.';
    const replay = button('Replay from the start', () => this.open(this.#level, game, 'playing'));
    return [html('span', {}, text), replay];
  }

  #describeReplay(): string {
    const intro = 'This is a replay. Make any move to take over.';
    if (this.#isPaused) return `${intro} Press Next to step through it.`;
    return this.#back.disabled ? intro : `${intro} Press Back to pause.`;
  }

  #conclude(position: Position, isMoving: boolean): void {
    const [level, game, { harm }] = [this.#level, this.#game, position];
    const { levels, programs, createLink } = this.#context;
    const hasHeld = this.#isCorrect && this.#replayed !== undefined && !this.#ahead;
    const isOwn = !this.#replayed;
    const outcome = this.#find('outcome');
    const isOver = harm !== undefined || hasHeld;
    this.#element.classList.toggle('over', isOver);
    if (!isOver) return outcome.replaceChildren();
    const next = levels[levels.indexOf(level) + 1];
    outcome.replaceChildren(
      ...createOutcome(level, {
        harm: harm && {
          ...harm,
          headline: findOpponent(level, programs).lab.harms[harm.rule] ?? '',
        },
        moves: game.moves.length,
        isOwn,
        link: createLink(level, game),
        nextLink: next && createLink(next, NEW_GAME),
        compare: () => this.open(level, game, 'playing', true),
        retry: () => this.open(level, NEW_GAME),
      }),
    );
    if (!isMoving) return;
    outcome.focus({ preventScroll: true });
    const behavior = prefersReducedMotion() ? 'instant' : 'smooth';
    setTimeout(() => {
      if (document.activeElement === outcome)
        outcome.scrollIntoView({ block: 'nearest', behavior });
    }, REPLAY_STEP_MS);
    if (!harm || !isOwn) return;
    this.#context.onWin(level);
    if (!prefersReducedMotion()) celebrate(this.#find('ring'));
  }
}
