/** Adds browser instructions above the terminal ones in an assignment's "First ten minutes". */
import { findPlay, type LinkTargets } from './adapt-for-browser.ts';
import type { SitePage } from './course.ts';
import { createRawHtml } from './edit-tokens.ts';
import { html, type Html } from './html.ts';
import type { Token } from '../publish/markdown.ts';
import { findLabPage, findStepUrl } from './step-url.ts';

export const FIRST_MINUTES = 'First ten minutes';

/** Matches a link to a section of any note except note 00, which is about using the terminal. */
const NOTE_SECTION = /\bnotes\/(?!00)((\d\d)-[\w-]+)\.md(#.+)$/;

/** Lists the notes to read and the runs to watch, in the order that the section mentions them. */
function listPreparations(words: readonly Token[], { pages, plays }: LinkTargets): Html[] {
  return words.flatMap((word, i) => {
    const [, note, number, anchor] = NOTE_SECTION.exec(String(word.attrGet('href'))) ?? [];
    if (pages.some(({ file }) => file === `${note}.html`))
      return html`Read <a href="${note}.html${anchor}">${words[i + 1]?.content}</a> in note
        ${number}.`;
    const play = findPlay(word.content.trim().replaceAll(/\s+/g, ' ')) ?? '';
    const href = plays.get(play);
    if (href === undefined) return [];
    const [, story] = play.split(' ');
    return html`Watch <a href="${href}">${story ? `the run ${story}` : 'the first run'}</a>, and
      predict what happens next.`;
  });
}

function renderInstructions(
  section: readonly Token[],
  { lab }: SitePage,
  targets: LinkTargets,
): Html {
  const words = section.flatMap((token) => token.children ?? token);
  const step = lab?.parts[0]?.steps[0]?.id ?? '';
  const example = targets.pages.find(({ kind }) => kind === 'example' && lab?.id === 'lab1');
  const items = [
    ...listPreparations(words, targets),
    ...(example ? [html`Do <a href="${example.file}">the worked example</a>.`] : []),
    html`Open <a href="${findStepUrl(targets.pages, lab?.id, step)}">step ${step} in the editor</a>,
      and press <em>Grade</em>. The report says what to write or fix.`,
    html`The instructions, the relevant notes and the hints are next to the code. Edit and grade
    until the step passes. The editor saves each passing version.`,
  ];
  return html`<p><strong>In this browser</strong></p>
    <ol>
      ${items.map((item) => html`<li>${item}</li>`)}
    </ol>
    <p><strong>Or in a terminal</strong></p>`;
}

export function addBrowserInstructions(
  tokens: readonly Token[],
  page: SitePage,
  targets: LinkTargets,
): readonly Token[] {
  const isHeading = (token: Token | undefined): boolean => token?.type === 'heading_open';
  const title = tokens.findIndex(
    ({ content }, i) => content === FIRST_MINUTES && isHeading(tokens[i - 1]),
  );
  const beside = tokens[title];
  if (!beside || !findLabPage(targets.pages, page.lab?.id, 'editor')) return tokens;
  const start = title + 2;
  const end = tokens.findIndex((token, i) => i >= start && isHeading(token) && token.tag === 'h2');
  const instructions = renderInstructions(
    tokens.slice(start, end < 0 ? undefined : end),
    page,
    targets,
  );
  return tokens.toSpliced(start, 0, createRawHtml(beside, instructions));
}
