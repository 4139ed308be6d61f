/** Lists the student's code that ran in the last move: one entry for each event that it handled. */
import type { Recording, Turn } from '../../../engine/protocol/recording.ts';
import {
  describeTurn,
  listEffects,
  toFileName,
} from '../../../engine/parent/evidence/turn-listing.ts';
import { CodePanel } from '../../../viewer/page/code-panel.ts';
import { button, html } from '../../../viewer/page/dom.ts';
import { listLineMarks } from '../../../viewer/run/line-marks.ts';
import type { SourceLine } from '../../game/own/play-board.ts';
import type { Files } from '../editor-data.ts';
import type { BoardHost } from './board-host.ts';

/** Names a line. In the editor, it's a button that goes there. */
export function createPlace({ file, line }: SourceLine, { editor }: BoardHost): HTMLElement {
  const text = `${toFileName(file)}:${line}`;
  const attributes = { class: 'place', title: `${file}:${line}` };
  return editor
    ? button(text, () => editor.goTo(file, line), attributes)
    : html('span', attributes, text);
}

/** A turn, and the later ones in which its node woke up by itself, as after a short sleep. */
type Entry = [Turn, ...Turn[]];

function listEntries(turns: readonly Turn[]): Entry[] {
  const entries: Entry[] = [];
  for (const turn of turns) {
    const resumed = turns[turn.resumes?.[0] ?? -1];
    const entry =
      entries.find((earlier) => resumed && earlier.includes(resumed)) ??
      entries.findLast(([{ node }]) => node === turn.node);
    if (entry && !turn.cause) entry.push(turn);
    else entries.push([turn]);
  }
  return entries;
}

const hasEffect = (entry: Entry, type?: string): boolean =>
  entry.flatMap(listEffects).some((effect) => effect.type === (type ?? effect.type));

export class TurnList {
  readonly #list = html('ol');
  readonly element = html(
    'section',
    { class: 'turns', 'aria-label': 'Your code in the last move' },
    html('h2', {}, 'Your code in the last move'),
    this.#list,
  );
  readonly #host: BoardHost;
  readonly #panel: CodePanel | undefined;

  constructor(host: BoardHost) {
    this.#host = host;
    this.#panel = host.editor ? undefined : new CodePanel(host.lab);
    if (this.#panel) this.element.append(this.#panel.element);
  }

  /** @param node the node whose code to show first, if any of it ran */
  show(recording: Recording | undefined, files: Files, isQuiet: boolean, node?: string): void {
    const entries = listEntries(recording?.turns ?? []);
    const first =
      entries.find((entry) => hasEffect(entry, 'bug')) ??
      entries.findLast((entry) => entry[0].node === node && hasEffect(entry)) ??
      entries.find((entry) => hasEffect(entry)) ??
      entries[0];
    // Without a recording, as after an endless loop, there is no telling what ran.
    this.element.hidden = !recording;
    if (!recording || !first) {
      this.#list.replaceChildren(html('li', { class: 'none' }, 'None of your code ran.'));
      this.#panel?.element.replaceChildren();
      return this.#host.editor?.mark([], files, true);
    }
    const choose = (turns: Entry, staysPut: boolean): void => {
      for (const [i, title] of titles.entries()) title.ariaPressed = String(entries[i] === turns);
      const effects = turns.flatMap((turn) => turn.effects);
      const row = { turns, effects, waitingNodes: [], earlier: [] };
      this.#panel?.show(recording, row);
      this.#host.editor?.mark(listLineMarks(recording, row, this.#host.lab), files, staysPut);
    };
    const titles = entries.map((entry) =>
      button(describeTurn(entry[0]), () => choose(entry, false), { title: 'Show these lines' }),
    );
    this.#list.replaceChildren(
      ...entries.map((entry, i) =>
        html(
          'li',
          {},
          titles[i] ?? '',
          ...entry.flatMap((turn) => this.#createEffects(recording, turn)),
        ),
      ),
    );
    choose(first, isQuiet);
  }

  #createEffects(recording: Recording, turn: Turn): HTMLElement[] {
    const effects = turn.effects.filter(({ type }) => type !== 'durable' && type !== 'bug');
    return effects.flatMap(({ type, text, stack: [frame] }) => {
      const file = frame && recording.functions[frame.funcIndex]?.file;
      if (!frame || !file) return type === 'say' ? html('p', { class: type }, text) : [];
      const place = createPlace({ file, line: frame.line }, this.#host);
      return html('p', { class: type }, text, ' ', place);
    });
  }
}
