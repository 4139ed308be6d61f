import { isolateHistory } from '@codemirror/commands';
import type { CodePane } from './code-pane.ts';
import { hideNotice, showNotice } from './notices.ts';
import type { TypeHelp } from './type-help.ts';

export const FORMAT_NOTICE = 'format';

/** Shift+Alt+F. On a Mac, that types a special character, so the key's position counts too. */
export const isFormatKey = (event: KeyboardEvent): boolean =>
  event.shiftKey &&
  event.altKey &&
  !event.ctrlKey &&
  !event.metaKey &&
  (event.key.toLowerCase() === 'f' || event.code === 'KeyF');

/** Formats the open file, as one edit that a single undo reverts. */
export async function formatCode(code: CodePane, types: TypeHelp): Promise<void> {
  const { path, view } = code;
  const { doc, readOnly } = view.state;
  if (readOnly) return;
  view.focus();
  const result = await types.format(path, doc.toString());
  // The compiler may have had to load first, and its edits fit only the text that it was given.
  if (view.state.doc !== doc) return;
  if (result && 'edits' in result) {
    hideNotice(FORMAT_NOTICE);
    return view.dispatch({ changes: result.edits, annotations: isolateHistory.of('full') });
  }
  const name = path.split('/').at(-1);
  if (!result)
    return showNotice(FORMAT_NOTICE, { text: `Could not format ${name}. Try again later.` });
  const { errorLine } = result;
  showNotice(FORMAT_NOTICE, {
    text: `To format ${name}, first fix the syntax error on line ${errorLine}.`,
    buttons: { [`Go to line ${errorLine}`]: () => code.goTo(path, errorLine) },
  });
}
