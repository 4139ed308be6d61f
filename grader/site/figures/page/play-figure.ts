import { createWrappedLayout } from '../../../viewer/diagram/wrapped-layout.ts';
import type { LabView } from '../../../viewer/lab-view.ts';
import { html } from '../../../viewer/page/dom.ts';
import { createMarkLegend } from '../../../viewer/page/help.ts';
import { listenToKeys, type Command } from '../../../viewer/page/keyboard.ts';
import { RunDiagram } from '../../../viewer/page/run-diagram.ts';
import { NONE } from '../../../viewer/run/event-links.ts';
import { findRowFrom, mainMoment } from '../../../viewer/run/navigation.ts';
import { ViewerState } from '../../../viewer/run/viewer-state.ts';
import { isChanged, type RunChanges } from '../run/run-changes.ts';
import { formatLink } from '../run/run-link.ts';
import type { FigurePlay } from '../run/figure-engine.ts';
import type { FigureRun } from '../run/run-play.ts';
import { Explorer } from './explorer.ts';
import { QuestionPanel, type AnswerMemory } from './question-panel.ts';
import type { ViewMemory } from './remember-view.ts';
import { runFigure } from './run-figure.ts';
import { unroll } from './unroll.ts';

/** The information about a lab that is available without loading its engine. */
export type ShownLab = { readonly id: string; readonly view: LabView };

/** What the reader is looking at in a figure. */
export type PlayView = {
  readonly changes: RunChanges;
  /** The index of the selected event in the whole run. */
  readonly event: number;
  readonly isExplorerOpen: boolean;
  readonly isLegendOpen: boolean;
  readonly isPastShown: boolean;
};

type PlayMemory = { readonly answer: AnswerMemory; readonly place: ViewMemory<PlayView> };

type Move = (viewerState: ViewerState) => void;

/** Keyboard navigation, with the same keys as the run viewer. */
const MOVES: readonly (readonly [keys: string, text: string, move: Move])[] = [
  ['ArrowDown', 'next event', (viewerState) => viewerState.moveBy(1)],
  ['ArrowUp', 'previous event', (viewerState) => viewerState.moveBy(-1)],
  ['ArrowRight', 'next event on this node', (viewerState) => viewerState.moveAtNode(1)],
  ['ArrowLeft', 'previous event on this node', (viewerState) => viewerState.moveAtNode(-1)],
  ['Home', 'first event', (viewerState) => viewerState.moveBy(-Infinity)],
  ['End', 'last event', (viewerState) => viewerState.moveBy(Infinity)],
  ['m', 'other end of the message', (viewerState) => viewerState.moveToOtherEnd()],
];

/**
 * A figure that pauses before a run's decisive event and asks the reader to predict it. After
 * answering, the reader can modify the run.
 */
export class PlayFigure {
  readonly element = html('div', { class: 'play' });
  readonly #lab: ShownLab;
  readonly #play: FigurePlay;
  /** A prefix for the introduction, which describes the original run. Shown on modified runs. */
  readonly #caveat = html('b', {}, 'Before your changes: ');
  readonly #code = html('span', { class: 'code' });
  readonly #diagram = new RunDiagram(
    (row) => {
      this.#explorer.element.open ||= this.#question.isAnswered;
      this.#move((viewerState) => viewerState.select(row));
    },
    () => this.#draw(),
  );
  readonly #legend = html(
    'details',
    { class: 'signs' },
    html('summary', {}, 'Legend'),
    html('dl', {}, ...createMarkLegend()),
  );
  readonly #place: ViewMemory<PlayView>;
  readonly #question: QuestionPanel;
  readonly #explorer: Explorer;
  #changes: RunChanges;
  #shownRun: FigureRun;
  #viewerState: ViewerState;

  /**
   * @param changes the initial modifications to the run, such as those in a shared link
   * @returns undefined if no program is available to run the play
   */
  static async open(
    lab: ShownLab,
    play: FigurePlay,
    changes: RunChanges,
    memory: PlayMemory,
  ): Promise<PlayFigure | undefined> {
    const shownRun = await runFigure(lab.id, play, changes);
    return shownRun && new PlayFigure(lab, play, changes, shownRun, memory);
  }

  private constructor(
    lab: ShownLab,
    play: FigurePlay,
    changes: RunChanges,
    shownRun: FigureRun,
    { answer, place }: PlayMemory,
  ) {
    this.#lab = lab;
    this.#play = play;
    this.#changes = changes;
    this.#shownRun = shownRun;
    this.#place = place;
    this.#diagram.layOut = (run, width) => createWrappedLayout(run, lab.view.labels, width);
    this.#question = new QuestionPanel(play, answer, () => this.#continue());
    this.#explorer = new Explorer(lab.view, {
      move: (move) => this.#move(move),
      change: (next) => void this.#change(next),
      createLink: (shown) => this.#createLink(shown),
    });
    const { view } = place;
    this.#explorer.element.open = view?.isExplorerOpen ?? isChanged(changes);
    this.#legend.open = view?.isLegendOpen ?? false;
    // The question is about the original run, and comes before the explorer.
    if (isChanged(changes) || this.#explorer.element.open) this.#question.skip();
    this.#viewerState = this.#read(this.#question.isAnswered ? Infinity : this.#decisive);
    this.#viewerState.isPastShown = view?.isPastShown ?? false;
    if (view) this.#selectEvent(view.event);
    this.element.append(
      html('p', { class: 'opening' }, this.#caveat, play.opening, ' ', this.#code),
      this.#diagram.element,
      this.#legend,
      this.#explorer.element,
      this.#question.element,
    );
    const commands = MOVES.map(([keys, text, move]): Command => ({
      keys: keys.split(' '),
      text,
      run: () => this.#move(move),
    }));
    listenToKeys(commands, this.#diagram.element);
    this.#explorer.element.addEventListener('toggle', () => this.#refocus());
    this.#legend.addEventListener('toggle', () => this.#remember());
    this.#update();
  }

  /** The index of the first event that reveals the answer, or Infinity if there is none. */
  get #decisive(): number {
    const { decisive } = this.#shownRun;
    return decisive < 0 ? Infinity : decisive;
  }

  /**
   * Builds a view of the first `until` events. Hidden events are included while the explorer is
   * open, because it needs them to compute the nodes' state.
   */
  #read(until: number): ViewerState {
    const { events, outcome, hidden } = this.#shownRun;
    const left = new Set(this.#explorer.element.open ? [] : hidden);
    const shown = events.slice(0, until).filter((_, i) => !left.has(i));
    const run = { name: '', events: shown, eventCount: shown.length, digest: outcome.digest };
    const viewerState = new ViewerState([run], this.#lab.view);
    return viewerState;
  }

  /** Shows or hides background events when the explorer is toggled, preserving the selection. */
  #refocus(): void {
    if (!this.#question.isAnswered) return;
    const selected = this.#selectedEvent;
    const { isPastShown } = this.#viewerState;
    this.#viewerState = this.#read(Infinity);
    this.#viewerState.isPastShown = isPastShown;
    this.#selectEvent(selected);
    this.#update();
  }

  get #selectedEvent(): number {
    const { run, row } = this.#viewerState;
    const selected = run.moments[mainMoment(run, row)]?.event;
    return this.#shownRun.events.findIndex((event) => event === selected);
  }

  /** Selects the event with this index or, if it is hidden, the last one before it that isn't. */
  #selectEvent(index: number): void {
    const past = new Set(this.#shownRun.events.slice(0, index + 1));
    const moment = this.#viewerState.run.moments.findLastIndex(({ event }) => past.has(event));
    this.#viewerState.selectMoment(Math.max(moment, 0));
  }

  /** Reveals the rest of the run and selects the decisive event. */
  #continue(): void {
    this.#viewerState = this.#read(Infinity);
    const { run } = this.#viewerState;
    const rest = new Set(this.#shownRun.events.slice(this.#decisive));
    const moment = run.moments.findIndex(({ event }) => rest.has(event));
    if (moment >= 0) this.#viewerState.select(findRowFrom(run, moment));
    this.#update();
    unroll(this.#diagram.element, this.#viewerState.row / run.rows.length);
  }

  async #change(changes: RunChanges): Promise<void> {
    const { row, isPastShown } = this.#viewerState;
    this.#changes = changes;
    const shownRun = await runFigure(this.#lab.id, this.#play, changes);
    // Discard the result if the reader made another change in the meantime.
    if (!shownRun || changes !== this.#changes) return;
    this.#shownRun = shownRun;
    this.#viewerState = this.#read(Infinity);
    this.#viewerState.isPastShown = isPastShown;
    this.#viewerState.select(row);
    history.replaceState(history.state, '', this.#createLink(changes));
    this.#update();
  }

  #createLink(changes: RunChanges): string {
    const fragment = formatLink({ lab: this.#lab.id, story: this.#play.id, changes });
    return new URL(fragment, location.href).href;
  }

  #move(move: Move): void {
    move(this.#viewerState);
    this.#update();
  }

  #update(): void {
    this.#caveat.hidden = !isChanged(this.#changes);
    this.#code.textContent = `(${this.#shownRun.code})`;
    if (this.#question.isAnswered) this.#conclude();
    this.#explorer.element.hidden = !this.#question.isAnswered;
    this.#explorer.update(this.#viewerState, this.#changes, this.#shownRun);
    this.#draw();
    this.#remember();
  }

  #remember(): void {
    this.#place.view = {
      changes: this.#changes,
      event: this.#selectedEvent,
      isExplorerOpen: this.#explorer.element.open,
      isLegendOpen: this.#legend.open,
      isPastShown: this.#viewerState.isPastShown,
    };
  }

  #conclude(): void {
    const { events, outcome, expected } = this.#shownRun;
    const note = events.findLast((event) => event.type === 'note');
    this.#question.conclude({
      isChanged: isChanged(this.#changes),
      violation: outcome.violation,
      lastNote: note?.text,
      expected,
    });
  }

  #draw(): void {
    const { run, row, past } = this.#viewerState;
    const proofRows = new Set(run.proof.map(({ moment }) => run.rowOf[moment] ?? NONE));
    const { labels } = this.#lab.view;
    this.#diagram.show({ run, labels }, { selectedRow: row, proofRows, past }, 0);
  }
}
