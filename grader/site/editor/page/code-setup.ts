/** The CodeMirror configuration shared by all files. */
import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyKeymap,
  indentLess,
  indentMore,
} from '@codemirror/commands';
import {
  bracketMatching,
  HighlightStyle,
  indentOnInput,
  StreamLanguage,
  syntaxHighlighting,
} from '@codemirror/language';
import { typescript } from '@codemirror/legacy-modes/mode/javascript';
import { lintKeymap } from '@codemirror/lint';
import { search, searchKeymap } from '@codemirror/search';
import type { Extension } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';

/** Uses the same CSS classes as the syntax highlighting in the notes. */
const COLORS = HighlightStyle.define([
  { tag: [tags.keyword, tags.atom], class: 'k' },
  { tag: [tags.string, tags.number], class: 's' },
  { tag: tags.comment, class: 'c' },
  { tag: tags.typeName, class: 't' },
]);

/**
 * The legacy mode loses its place at an object's generic method, such as Lab 1's `call`, and colors
 * the rest of the file as a string. So it doesn't get to see such type parameters.
 */
const LANGUAGE = StreamLanguage.define({
  ...typescript,
  token: (stream, state) =>
    stream.match(/^<\w+ extends \w+>(?=\()/) ? 'type' : typescript.token(stream, state),
});

/**
 * After Esc, Tab moves the focus out of the editor, unless a different key comes first. CodeMirror
 * does this only for two seconds, and not if Esc also closed a menu or cleared a selection.
 */
const LEAVE_AFTER_ESCAPE = EditorView.domEventObservers({
  keydown: allowLeaving,
  keyup: allowLeaving, // CodeMirror's own handler has set its time limit by now.
  blur: (_, view) => view.setTabFocusMode(false),
});

function allowLeaving({ key }: KeyboardEvent, view: EditorView): void {
  if (key === 'Escape') view.setTabFocusMode(Infinity);
}

/**
 * The page needs an element `#tab-help` that says how to leave the editor.
 * @param isTabIndenting whether Tab indents, instead of moving the focus out of the editor
 */
export const createCodeSetup = (isTabIndenting: () => boolean): Extension => [
  lineNumbers(),
  highlightActiveLine(),
  highlightActiveLineGutter(),
  highlightSpecialChars(),
  drawSelection(),
  history(),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  search({ top: true }),
  // Use the legacy mode: the full parser is 30 KB larger, and the type checker finds errors anyway.
  LANGUAGE,
  syntaxHighlighting(COLORS),
  EditorView.lineWrapping,
  EditorView.contentAttributes.of({ 'aria-describedby': 'tab-help' }),
  LEAVE_AFTER_ESCAPE,
  keymap.of([
    { key: 'Tab', run: acceptCompletion },
    {
      key: 'Tab',
      run: (view) => isTabIndenting() && indentMore(view),
      shift: (view) => isTabIndenting() && indentLess(view),
    },
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...historyKeymap,
    ...searchKeymap,
    ...lintKeymap,
  ]),
];
