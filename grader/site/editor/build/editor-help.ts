import type { Lab } from '../../../kit/manifest.ts';
import type { SitePage } from '../../course.ts';
import { renderReportWords } from '../../glossary-links.ts';
import { html, type Html } from '../../html.ts';

const KEYS: readonly (readonly [keys: readonly string[], does: string])[] = [
  [['Ctrl+Enter'], 'Grade the current step'],
  [['Ctrl+Shift+Enter'], 'Grade the current part'],
  [['Ctrl+Alt+Enter'], 'Grade the whole lab'],
  [['Ctrl+.'], 'Stop grading'],
  [['Tab', 'Shift+Tab'], 'Indent or outdent. To move focus out of the code, press Esc first'],
  [['Ctrl+]', 'Ctrl+['], 'Indent or outdent, even if “Tab indents” is off'],
  [['Shift+Alt+F'], 'Format the file: fix its indentation and spacing'],
  [['Ctrl+/'], 'Comment or uncomment lines'],
  [['Ctrl+Space'], 'Autocomplete a name and add its import'],
  [['F12', 'Ctrl+click'], 'Go to definition'],
  [['F8', 'Ctrl+Shift+M'], 'Go to the next type error in this file, or list them all'],
  [['Ctrl+F'], 'Find and replace'],
  [['Ctrl+D'], 'Select the next occurrence too, to edit both at once'],
  [['Ctrl+Shift+[', 'Ctrl+Shift+]'], 'Fold or unfold a block. On a Mac, use Alt instead of Shift'],
  [['Alt+Enter'], 'Press a button that replaces or deletes code, such as “Reset to skeleton”'],
];

const renderKeys = ([keys, does]: (typeof KEYS)[number]): Html =>
  html`<tr>
    <td>${keys.map((key) => html`<kbd>${key}</kbd> `)}</td>
    <td>${does}</td>
  </tr>`;

export const renderEditorHelp = ({ id }: Lab, pages: readonly SitePage[]): Html =>
  html`<div id="help" popover>
    <div class="bar">
      <h2>Help</h2>
      <button type="button" popovertarget="help" popovertargetaction="hide">Close</button>
    </div>
    <table>
      ${KEYS.map(renderKeys)}
    </table>
    <p>
      Your code is saved as you type, but only in this browser: nothing is sent to a server.
      Browsers can clear their storage, so download your work after each session. You can submit the
      zip file, open it here again, or unpack it in a clone of the course.
    </p>
    <p id="report-words">
      The glossary explains the terms used in reports:${renderReportWords(pages)}.
    </p>
    <p>
      Read more in <a href="${id}.html" target="_blank">the whole assignment</a> and in
      <a href="editor.html" target="_blank">the editor manual</a>. If the language is new to you,
      see <a href="typescript.html" target="_blank">TypeScript for this course</a>.
    </p>
  </div>`;
