import { isolateHistory } from '@codemirror/commands';
import { EditorState, type ChangeSpec, type Extension } from '@codemirror/state';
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

  constructor(work: Work, setUp: (path: string) => Extension) {
    this.#work = work;
    this.#setUp = setUp;
  }

  open(path: string): void {
    if (path === this.path) return;
    const { view } = this;
    this.#others.set(this.path, { state: view.state, scroll: view.scrollSnapshot() });
    const known = this.#others.get(path);
    this.path = path;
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
    // Scroll in the next frame, after a newly opened file has restored its old scroll position.
    if (main) requestAnimationFrame(() => this.#scrollTo(main));
  }

  /** Scrolls the first highlight back into view, after the pane has shrunk. */
  showMarkAgain(): void {
    const [main] = this.#marks;
    if (main && this.#isUnchanged(main.file)) this.#scrollTo(main);
  }

  #scrollTo({ file, line }: LineMark): void {
    const { doc } = this.view.state;
    if (file !== this.path || line > doc.lines) return;
    // Scroll only the code pane, so that on a phone the run diagram stays in view.
    const { scrollDOM } = this.view;
    const { top } = this.view.lineBlockAt(doc.line(line).from);
    scrollDOM.scrollTop = top - scrollDOM.clientHeight / 2;
  }

  #isUnchanged(path: string): boolean {
    return Object.hasOwn(this.#marked, path) && this.#marked[path] === this.#work.read(path);
  }

  #drawMarks(): void {
    const own = this.#marks.filter(({ file }) => file === this.path);
    this.view.dispatch({ effects: SET_MARKS.of(this.#isUnchanged(this.path) ? own : []) });
  }

  /** Opens and focuses a file, with the cursor on the first non-blank character of `line`. */
  goTo(path: string, line?: number): void {
    this.open(path);
    this.view.focus();
    if (line === undefined) return;
    const { doc } = this.view.state;
    const { from, text } = doc.line(Math.min(line, doc.lines));
    const anchor = from + Math.max(0, text.search(/\S/));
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
    this.view.dispatch({ changes: findChange(was, is), annotations: isolateHistory.of('full') });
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
        EditorState.readOnly.of(isGiven),
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (docChanged && !this.#isFollowing) this.#work.write(path, state.doc.toString());
        }),
      ],
    });
  }
}
