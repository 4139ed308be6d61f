/** The tab with the nodes' memory and disks, and what the selected event changed in them. */
import type { NodeId, TimelineLabels, TraceEvent } from '#harness';
import { describeCoverage } from '../../engine/protocol/memory.ts';
import { describeMoment } from '../run/describe-row.ts';
import type { Absence } from '../run/memory-history.ts';
import { lastMoment, listMoments, mainMoment, nodeOfRow } from '../run/navigation.ts';
import { isWakeUp } from '../run/place-states.ts';
import type { ViewerState } from '../run/viewer-state.ts';
import { createChangeList, type FollowVariable } from './change-list.ts';
import { html, renderCode } from './dom.ts';
import type { PanelMemory } from './panel-memory.ts';
import { createRestartTable } from './restart-table.ts';
import { STATE_TITLE, StatePanel } from './state-panel.ts';
import { VariableHistory } from './variable-history.ts';

const PART_OF_DISK = 'This page lacks earlier saves, so there may be other cells.';

const ABSENCES: Record<Exclude<Absence, 'down'>, (node: NodeId) => string> = {
  'not-started': (node) => `${node} hasn’t run yet.`,
  'not-recorded': () => 'Not recorded.',
  'no-program': (node) => `${node} runs none of your code.`,
};

const NO_CHANGES: Partial<Record<TraceEvent['type'], string>> = {
  start: 'The variables below have their first values.',
  crash: 'The crash erases the node’s memory. Go back one event to see it.',
};

const MID_HANDLER_EVENTS: readonly TraceEvent['type'][] = [
  'say',
  'probe',
  'send',
  'save',
  'return',
];
const AFTER_HANDLER = 'Values are from the end of the handler that caused this event';
const AFTER_EVENT = 'Values are from after this event';

const createNote = (text: string): HTMLElement => html('p', { class: 'none' }, ...renderCode(text));

export class MemoryPanel {
  readonly element: HTMLElement;
  readonly #viewerState: ViewerState;
  readonly #labels: TimelineLabels;
  readonly #follow: FollowVariable;
  readonly #panels: PanelMemory;
  readonly #history: VariableHistory;
  readonly #changes = html('div', { class: 'changed-by-event' });
  readonly #states: StatePanel;

  /** @param onChange called after this panel has changed `viewerState` */
  constructor(
    viewerState: ViewerState,
    labels: TimelineLabels,
    panels: PanelMemory,
    onChange: () => void,
  ) {
    this.#viewerState = viewerState;
    this.#labels = labels;
    this.#panels = panels;
    this.#follow = (query) => {
      viewerState.followVariable(query);
      onChange();
      this.element.scrollTop = 0;
    };
    this.#history = new VariableHistory(viewerState, labels, onChange);
    this.#states = new StatePanel({
      legend: 'just changed. Select a name to follow it.',
      onSelect: (node, path) => this.#follow(`${node} ${path}`),
    });
    this.element = html(
      'section',
      { class: 'memory', 'aria-label': STATE_TITLE },
      this.#history.element,
      this.#changes,
      this.#states.element,
    );
  }

  update(): void {
    const { run, row, memory, followedChanges } = this.#viewerState;
    const moments = listMoments(run, row);
    const last = lastMoment(run, row);
    const { nodes } = run;
    this.#history.update();
    this.#changes.replaceChildren(...this.#describeEvent());

    if (followedChanges.length > 0) this.#states.followEvents();
    const shown = {
      nodes,
      states: Object.fromEntries(nodes.map((node) => [node, memory.describe(node, moments)])),
      down: nodes.filter((node) => memory.findAbsence(node, last) === 'down'),
      explain: (node: NodeId) => this.#explain(node, last),
      followed: followedChanges.map(({ path }) => path),
    };
    this.#states.show(shown, followedChanges[0]?.node ?? nodeOfRow(run, row));
  }

  #explain(node: NodeId, moment: number): Record<'memory' | 'disk', string | undefined> {
    const { memory, run } = this.#viewerState;
    const absence = memory.findAbsence(node, moment);
    // A peer that the scenario plays has no lane, and no disk.
    const isPartial = run.moments[moment]?.lanes.has(node) && !memory.disks.isComplete(node);
    return {
      memory: absence && absence !== 'down' ? ABSENCES[absence](node) : undefined,
      disk: isPartial ? PART_OF_DISK : undefined,
    };
  }

  /** Says why there is no memory at this time, and how to get it. */
  #describeGap(at: number): string {
    const {
      memory: { memory },
      recording,
    } = this.#viewerState;
    if (!recording) return 'Memory is recorded only when you run your own code in the simulator.';
    if (!memory) return 'This program’s memory couldn’t be recorded within the limits.';
    const from = Math.max(0, Math.floor(at) - 500);
    return (
      `Memory was recorded only ${describeCoverage(memory)}. For this part, replay the run in ` +
      `a terminal with \`--open --from ${from} --to ${from + 1000}\`.`
    );
  }

  #describeEvent(): HTMLElement[] {
    const { run, row, memory, recording } = this.#viewerState;
    const moments = listMoments(run, row);
    const main = run.moments[mainMoment(run, row)];
    if (!main) return [];
    const restart = memory.findRestart(moments);
    const changes = memory.listChanges(moments);
    const isRecorded = memory.isRecorded(lastMoment(run, row));
    const title = `At ${main.event.at.toFixed(3)} ms, ${describeMoment(main, this.#labels)}`;
    // A handler can print or send several times, but memory is copied only when it has finished.
    const isMidHandler = MID_HANDLER_EVENTS.includes(main.event.type) && !isWakeUp(main.event);
    const moment = html('small', {}, isRecorded && isMidHandler ? AFTER_HANDLER : AFTER_EVENT);
    const heading = html('h3', { title }, title, moment);
    const gap = isRecorded ? '' : createNote(this.#describeGap(main.event.at));
    if (restart) return [heading, createRestartTable(restart, this.#follow, this.#panels)];

    const none = NO_CHANGES[main.event.type] ?? 'No recorded variable changed.';
    const list = changes.length > 0 && createChangeList(changes, recording, this.#follow);
    const attributes = { class: 'box', role: 'group', 'aria-label': 'Changes', tabindex: 0 };
    return [heading, html('div', attributes, gap, list || (isRecorded ? createNote(none) : ''))];
  }
}
