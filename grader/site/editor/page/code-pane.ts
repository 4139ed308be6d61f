import { EditorState, type ChangeSpec, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { LineMark } from '../../../viewer/run/line-marks.ts';
import type { Files } from '../editor-data.ts';
import type { Work } from '../work/work.ts';
import { find } from './elements.ts';
import { RUN_MARKS, SET_MARKS } from './run-marks.ts';

/** The one change that leaves the beginning and the end alone, and with them the cursor. */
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

/** The code of one file at a time. Each file keeps its cursor and its history of edits. */
export class CodePane {
  readonly view = new EditorView({ parent: find('code') });
  path = '';
  onOpen = (): void => {};
  readonly #work: Work;
  readonly #setUp: (path: string) => Extension;
  readonly #others = new Map<string, OpenFile>();
  #isFollowing = false;
  #marks: readonly LineMark[] = [];
  /** The texts that the marks speak of. */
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

  /** Marks the lines that ran in these files, and shows the first. */
  mark(marks: readonly LineMark[], files: Files): void {
    [this.#marks, this.#marked] = [marks, files];
    const main = marks.find(({ file }) => this.#isUnchanged(file));
    if (main) this.open(main.file);
    this.#drawMarks();
    // A file that has just been opened scrolls to its old place in the next frame.
    if (main) requestAnimationFrame(() => this.#scrollTo(main));
  }

  #scrollTo({ file, line }: LineMark): void {
    const { doc } = this.view.state;
    if (file !== this.path || line > doc.lines) return;
    // Only the code scrolls: on a phone, the page stays with the run.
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

  /** Opens a file for writing, with the cursor where the code of a line begins. */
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

  /** Shows the text that the open file has got from elsewhere: a zip, or another tab. */
  follow(): void {
    const [was, is] = [this.view.state.doc.toString(), this.#work.read(this.path)];
    if (is === undefined || was === is) return;
    this.#isFollowing = true;
    this.view.dispatch({ changes: findChange(was, is) });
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
