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
  foldGutter,
  foldKeymap,
  HighlightStyle,
  indentOnInput,
  syntaxHighlighting,
} from '@codemirror/language';
import { lintKeymap } from '@codemirror/lint';
import { search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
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
import { TYPESCRIPT } from './typescript-language.ts';

/** Uses the same CSS classes as the syntax highlighting in the notes. */
const COLORS = HighlightStyle.define([
  { tag: [tags.keyword, tags.atom, tags.bool], class: 'k' },
  { tag: [tags.string, tags.number, tags.regexp], class: 's' },
  { tag: tags.comment, class: 'c' },
  { tag: [tags.typeName, tags.className], class: 't' },
]);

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

/** For a lab's files. The worked example is too short to need it. */
export const FOLDING: Extension = [
  foldGutter({ openText: '▾', closedText: '▸' }),
  keymap.of(foldKeymap),
];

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
  EditorState.allowMultipleSelections.of(true),
  TYPESCRIPT,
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
