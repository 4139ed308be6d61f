/** Renders the code in a worked answer: its diffs and its whole files. */
import type { Hunk } from '../../programs/answers/answer-page.ts';
import { html, Html } from '../html.ts';

/** A file's highlighted lines before and after an answer, and all of the answer's hunks for it. */
export type FileChange = {
  readonly file: string;
  readonly before: readonly Html[];
  readonly after: readonly Html[];
  readonly hunks: readonly Hunk[];
};

/** The deepest indentation level that answers.css has a class for. */
const MAX_LEVEL = 6;

/** The indentation gets its own element and a class, so that a long line wraps below its start. */
function renderLine(tag: 'ins' | 'del' | 'span', { text }: Html = html``): Html {
  const level = Math.min(Math.floor(text.search(/[^ ]|$/) / 2), MAX_LEVEL);
  const start = level === 0 ? `<${tag}>` : `<${tag} class="i${level}"><i>${'  '.repeat(level)}</i>`;
  return new Html(`${start}${text.slice(2 * level)}\n</${tag}>`);
}

const renderListing = (caption: Html, lines: readonly Html[]): Html =>
  html`<figure class="listing">
    <figcaption><span>${caption}</span></figcaption>
    <pre>${lines}</pre>
  </figure>`;

export const renderWholeFile = (file: string, lines: readonly Html[]): Html =>
  renderListing(
    html`<b>${file}</b>`,
    lines.slice(0, -1).map((line) => renderLine('span', line)),
  );

/** Takes the highlighting from the whole files, because a hunk may start inside a comment. */
export function renderHunk(hunk: Hunk, { file, before, after, hunks }: FileChange): Html {
  const sorted = hunks.toSorted((a, b) => a.offset - b.offset);
  const above = sorted.slice(0, sorted.indexOf(hunk)).flatMap(({ lines }) => lines);
  const countAbove = (mark: string): number => above.filter((line) => line[0] === mark).length;
  let oldIndex = hunk.offset - countAbove('+') + countAbove('-');
  let newIndex = hunk.offset;
  const lines = hunk.lines.map((line) => {
    if (line.startsWith('+')) return renderLine('ins', after[newIndex++]);
    if (line.startsWith('-')) return renderLine('del', before[oldIndex++]);
    oldIndex++;
    return renderLine('span', after[newIndex++]);
  });
  const scope = hunk.scope && html`, in <b>${hunk.scope}</b>`;
  return renderListing(html`<b>${file}</b>, line ${hunk.offset + 1}${scope}`, lines);
}
