import type { Millis, NodeId } from '#harness';
import type { LabView } from '../../../viewer/lab-view.ts';
import { button, html } from '../../../viewer/page/dom.ts';
import { describeMoment } from '../../../viewer/run/describe-row.ts';
import { findNotes, mainMoment } from '../../../viewer/run/navigation.ts';
import type { ViewerState } from '../../../viewer/run/viewer-state.ts';
import { readScene } from '../run/read-scene.ts';
import {
  addChange,
  describeChange,
  isChanged,
  nameLink,
  NO_CHANGES,
  removeChange,
  type RunChange,
  type RunChanges,
} from '../run/run-changes.ts';
import { formatChange } from '../run/run-link.ts';
import type { FigureRun } from '../run/run-play.ts';
import type { Scene } from '../run/scene.ts';
import { createLinkButton } from './link-button.ts';
import { createLegend, Picture, type Offer, type PictureOffers } from './picture.ts';

export type ExplorerActions = {
  move(move: (viewerState: ViewerState) => void): void;
  change(changes: RunChanges): void;
  /** Returns the URL that opens this figure's run with these changes. */
  createLink(changes: RunChanges): string;
};

/** How much one click delays a message (`DELAY`) or extends the run (`LONGER`). */
const DELAY: Millis = 50;
const LONGER: Millis = 500;
/** The choices for a fault's duration. The default (first) is long enough for peers to notice. */
const DURATIONS: readonly Millis[] = [500, 50, 2000, 10_000];
/** Faults start this long after the selected event, so that the node handles the event first. */
const JUST_AFTER: Millis = 0.001;

/** A panel for stepping through a run, viewing the cluster at each event, and injecting faults. */
export class Explorer {
  readonly element: HTMLDetailsElement;
  readonly #view: LabView;
  readonly #actions: ExplorerActions;
  readonly #event = html('p', { class: 'event' });
  readonly #changes = html('ul', { class: 'changes' });
  readonly #picture = new Picture();
  readonly #duration = html(
    'select',
    { 'aria-label': 'How long a fault lasts' },
    ...DURATIONS.map((ms) => html('option', { value: ms }, `faults last ${ms} ms`)),
  );
  readonly #past: HTMLButtonElement;
  readonly #scenes: readonly HTMLButtonElement[];
  #shown: RunChanges = NO_CHANGES;
  #viewerState: ViewerState | undefined;
  #shownRun: FigureRun | undefined;
  /** The index of the diagram row whose cluster state is currently drawn. */
  #row = -1;

  constructor(view: LabView, actions: ExplorerActions) {
    this.#view = view;
    this.#actions = actions;
    const { move } = actions;
    this.#past = button('Show causal past', () =>
      move((viewerState) => (viewerState.isPastShown = !viewerState.isPastShown)),
    );
    this.#scenes = [
      button('◂ scene', () => move((viewerState) => viewerState.moveToNote(-1))),
      button('scene ▸', () => move((viewerState) => viewerState.moveToNote(1))),
    ];
    const steps = html(
      'div',
      { class: 'steps' },
      button('◂', () => move((viewerState) => viewerState.moveBy(-1)), {
        'aria-label': 'Previous event',
      }),
      button('▸', () => move((viewerState) => viewerState.moveBy(1)), {
        'aria-label': 'Next event',
      }),
      ...this.#scenes,
      this.#past,
      button(`Run ${LONGER} ms longer`, () =>
        this.#change({ longer: this.#shown.longer + LONGER }),
      ),
      button('New seed', () => this.#change({ seed: this.#nextSeed() }), {
        title: 'Rerun this example with different random delays and timers',
      }),
      this.#duration,
    );
    this.element = html(
      'details',
      { class: 'explorer' },
      html('summary', {}, 'Explore: see all events and change the run'),
      steps,
      this.#changes,
      this.#event,
      this.#picture.element,
      html('p', { class: 'picture steps' }, ...createLegend(view)),
    );
    for (const [one, type] of [
      [this.element, 'toggle'],
      [this.#duration, 'change'],
    ] as const)
      one.addEventListener(type, () => this.#draw());
  }

  #change(change: Partial<RunChanges>): void {
    this.#actions.change({ ...this.#shown, ...change });
  }

  /** Returns the next seed: 2, 3 and so on. Small numbers keep shared links short. */
  #nextSeed(): string {
    return String(Number(this.#shown.seed ?? 1) + 1 || 2);
  }

  update(viewerState: ViewerState, changes: RunChanges, shownRun: FigureRun): void {
    this.#shown = changes;
    this.#shownRun = shownRun;
    this.#viewerState = viewerState;
    const { run, row } = viewerState;
    const moment = run.moments[mainMoment(run, row)];
    const at = moment?.event.at ?? 0;
    this.#past.setAttribute('aria-pressed', String(viewerState.isPastShown));
    for (const one of this.#scenes) one.hidden = findNotes(run).length < 2;
    this.#event.replaceChildren(
      html('b', {}, `${at.toFixed(1)} ms`),
      ` ${moment ? describeMoment(moment, this.#view.labels) : ''}`,
    );
    this.#changes.replaceChildren(...this.#listChanges());
    this.#draw();
  }

  #draw(): void {
    const viewerState = this.#viewerState;
    if (!viewerState || !this.#shownRun || !this.element.open) return;
    const { run, row } = viewerState;
    const scene = readScene(viewerState, this.#view.labels, this.#shown.list, this.#shownRun);
    const at = (run.moments[mainMoment(run, row)]?.event.at ?? 0) + JUST_AFTER;
    this.#picture.show(scene, this.#offerChanges(scene, at), row > this.#row, this.#view.stages);
    this.#row = row;
  }

  #offerChanges({ nodes, cuts, stopped }: Scene, at: Millis): PictureOffers {
    const offer = (text: string, change: RunChange): Offer => ({
      key: formatChange(change).join(' '),
      text,
      act: () => this.#actions.change(addChange(this.#shown, change)),
    });
    const time = { at, for: Number(this.#duration.value) };
    const cut = (group: NodeId, rest: string): RunChange => ({ do: 'cut', group, rest, ...time });
    return {
      ofNode: (node) =>
        [
          offer('crash', { do: 'crash', node, ...time }),
          offer('pause', { do: 'pause', node, ...time }),
          offer('cut off', cut(node, nodes.filter((one) => one !== node).join(','))),
          offer('time out', { do: 'timeout', node, at }),
        ].map((one) => ({ ...one, isDisabled: stopped.get(node) === 'down' })),
      ofLink: (a, b) =>
        cuts.has(nameLink(a, b)) ? [] : [offer(`Cut the link between ${a} and ${b}`, cut(a, b))],
      ofFlight({ send: { node: from, to, number, forged }, isBlocked }) {
        if (forged) return [];
        if (isBlocked) return [offer('let it arrive', { do: 'pass', from, to, number })];
        return [
          offer('lose it', { do: 'lose', from, to, number }),
          offer(`${DELAY} ms later`, { do: 'delay', from, to, number, by: DELAY }),
        ];
      },
    };
  }

  /** Lists the reader's changes, each with an undo button. */
  #listChanges(): HTMLElement[] {
    if (!isChanged(this.#shown)) return [];
    const { list, seed, longer } = this.#shown;
    const undo = (text: string, without: RunChanges): HTMLElement =>
      html(
        'li',
        {},
        text,
        button('×', () => this.#actions.change(without), { 'aria-label': `Undo: ${text}` }),
      );
    const { seed: _, ...unseeded } = this.#shown;
    return [
      ...list.map((one) => undo(describeChange(one), removeChange(this.#shown, one))),
      ...(seed === undefined ? [] : [undo(`seed ${seed}`, unseeded)]),
      ...(longer === 0 ? [] : [undo(`${longer} ms more`, { ...this.#shown, longer: 0 })]),
      html('li', {}, createLinkButton(this.#actions.createLink(this.#shown))),
    ];
  }
}
