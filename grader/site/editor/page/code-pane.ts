import { invertedEffects, isolateHistory } from '@codemirror/commands';
import { foldedRanges, unfoldEffect } from '@codemirror/language';
import {
  EditorState,
  StateEffect,
  Transaction,
  type ChangeSpec,
  type Extension,
} from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { LineMark } from '../../../viewer/run/line-marks.ts';
import type { Files } from '../editor-data.ts';
import type { Work } from '../work/work.ts';
import { find } from './elements.ts';
import { RUN_MARKS, SET_MARKS } from './run-marks.ts';

/** Computes one edit that skips the common prefix and suffix, so that the cursor stays in place. */
function findChange(was: string, is: string): ChangeSpec {
  const most = Math.min(was.length, is.length);
  let [from, tail] = [0, 0];
  while (from < most && was[from] === is[from]) from++;
  while (from + tail < most && was.at(-1 - tail) === is.at(-1 - tail)) tail++;
  return { from, to: was.length - tail, insert: is.slice(from, is.length - tail) };
}

/** Marks a change that replaced the file, and any undo or redo of that change. */
const REPLACEMENT = StateEffect.define();
const findReplacement = ({ effects }: Transaction): StateEffect<unknown>[] =>
  effects.filter((effect) => effect.is(REPLACEMENT));

type OpenFile = {
  readonly state: EditorState;
  readonly scroll: ReturnType<EditorView['scrollSnapshot']>;
};

/**
 * The code editor pane. It shows one file at a time, and keeps each one's cursor and undo history.
 */
export class CodePane {
  readonly view = new EditorView({ parent: find('code') });
  path = '';
  onOpen = (): void => {};
  readonly #work: Work;
  readonly #setUp: (path: string) => Extension;
  readonly #others = new Map<string, OpenFile>();
  #isFollowing = false;
  #marks: readonly LineMark[] = [];
  /** The file contents that the line highlights were computed for. */
  #marked: Files = {};
  /** The highlighted line to keep in view, until the student turns to something else. */
  #pinned: LineMark | undefined;

  constructor(work: Work, setUp: (path: string) => Extension) {
    this.#work = work;
    this.#setUp = setUp;
    // The report and the run diagram take their room from this pane after the line is shown.
    new ResizeObserver(() => this.#scrollToPinned()).observe(this.view.scrollDOM);
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      this.view.dom.addEventListener(type, () => (this.#pinned = undefined), { passive: true });
  }

  open(path: string): void {
    if (path === this.path) return;
    const { view } = this;
    this.#others.set(this.path, { state: view.state, scroll: view.scrollSnapshot() });
    const known = this.#others.get(path);
    this.path = path;
    this.#pinned = undefined;
    view.setState(known?.state ?? this.#createState(path));
    view.dispatch({ effects: known?.scroll ?? EditorView.scrollIntoView(0) });
    this.follow();
    this.#drawMarks();
    this.onOpen();
  }

  /**
   * Highlights the lines that ran, and scrolls to the first unless `isQuiet`. Skips files edited
   * since the run.
   */
  mark(marks: readonly LineMark[], files: Files, isQuiet = false): void {
    [this.#marks, this.#marked] = [marks, files];
    const main = isQuiet ? undefined : marks.find(({ file }) => this.#isUnchanged(file));
    if (main) this.open(main.file);
    this.#drawMarks();
    this.#pinned = main;
    this.#scrollToPinned();
  }

  #scrollToPinned(): void {
    const { state } = this.view;
    if (!this.#pinned || this.#pinned.line > state.doc.lines) return;
    const { from } = state.doc.line(this.#pinned.line);
    const effects: StateEffect<unknown>[] = [EditorView.scrollIntoView(from, { y: 'center' })];
    foldedRanges(state).between(from, from, (start, end) => {
      effects.push(unfoldEffect.of({ from: start, to: end }));
    });
    this.view.dispatch({ effects });
  }

  /** CodeMirror would scroll the page too, which on a phone moves the run diagram out of view. */
  #centerIfPinned(position: number): boolean {
    if (!this.#pinned) return false;
    const { scrollDOM } = this.view;
    const { top, height } = this.view.lineBlockAt(position);
    scrollDOM.scrollTop = top - Math.max(0, scrollDOM.clientHeight - height) / 2;
    return true;
  }

  #isUnchanged(path: string): boolean {
    return Object.hasOwn(this.#marked, path) && this.#marked[path] === this.#work.read(path);
  }

  #drawMarks(): void {
    const own = this.#marks.filter(({ file }) => file === this.path);
    this.view.dispatch({ effects: SET_MARKS.of(this.#isUnchanged(this.path) ? own : []) });
  }

  /** Opens and focuses a file. The cursor goes to `column`, or to where `line`'s text starts. */
  goTo(path: string, line?: number, column?: number): void {
    this.open(path);
    this.#pinned = undefined;
    this.view.focus();
    if (line === undefined) return;
    const { doc } = this.view.state;
    const { from, text } = doc.line(Math.min(line, doc.lines));
    const offset = column === undefined ? Math.max(0, text.search(/\S/)) : column - 1;
    const anchor = from + Math.min(offset, text.length);
    const effects = EditorView.scrollIntoView(anchor, { y: 'center' });
    this.view.dispatch({ selection: { anchor }, effects });
  }

  /**
   * Reloads the open file after an external change, such as an upload or an edit in another tab.
   */
  follow(): void {
    const [was, is] = [this.view.state.doc.toString(), this.#work.read(this.path)];
    if (is === undefined || was === is) return;
    this.#isFollowing = true;
    // Undo must leave another tab's typing alone.
    const isUndoable = Transaction.addToHistory.of(this.#work.isChangedHere(this.path));
    const annotations = [isolateHistory.of('full'), isUndoable];
    this.view.dispatch({
      changes: findChange(was, is),
      annotations,
      effects: REPLACEMENT.of(null),
    });
    this.#isFollowing = false;
  }

  #createState(path: string): EditorState {
    const isGiven = this.#work.isGiven(path);
    const label = `${path.split('/').at(-1)}${isGiven ? ', read-only given file' : ''}`;
    return EditorState.create({
      doc: this.#work.read(path) ?? '',
      extensions: [
        this.#setUp(path),
        RUN_MARKS,
        EditorView.scrollHandler.of((_, { head }) => this.#centerIfPinned(head)),
        EditorState.readOnly.of(isGiven),
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        invertedEffects.of(findReplacement),
        EditorView.updateListener.of(({ docChanged, state, transactions }) => {
          if (docChanged) this.#pinned = undefined;
          if (!docChanged || this.#isFollowing) return;
          const text = state.doc.toString();
          if (transactions.flatMap(findReplacement).length === 0) this.#work.write(path, text);
          else this.#work.undoReplacement(path, text);
        }),
      ],
    });
  }
}
