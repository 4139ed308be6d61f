/** Renders the pages that show a Markdown or source file from the repository. */
import { findOriginal } from '../course/skeletons.ts';
import { adaptForBrowser } from './adapt-for-browser.ts';
import { addAnswerOffers } from './answers/answer-offer.ts';
import { readSource, type SitePage } from './course.ts';
import { addBrowserInstructions } from './first-minutes.ts';
import { addLevelLinks } from './game/game-page.ts';
import { highlightCode } from './highlight-code.ts';
import { html, type Html } from './html.ts';
import { listOwnNames } from '../publish/course-tree.ts';
import type { SiteLinks } from './links.ts';
import type { PageBody } from './page-layout.ts';
import { isUnlocked } from './is-unlocked.ts';
import type { Progress } from '../practice/read-progress.ts';
import { isNextParagraph, renderMarkdown } from './render-markdown.ts';

const listRequiredSteps = ({ lab }: SitePage): string[] =>
  lab?.parts.flatMap(({ challenge, steps }) => (challenge ? [] : steps.map(({ id }) => id))) ?? [];

/**
 * Hides a debrief behind a spoiler warning. The data attributes let the page's script reveal it if
 * the lab was completed in the browser editor.
 */
const foldDebrief = (page: SitePage, { content }: PageBody): PageBody => ({
  headings: [],
  content: html`<p>
      This page explains the reference solution. Read it after you have earned full points on the
      lab, so that you get to work out the answers yourself.
    </p>
    <details
      class="fold"
      data-debrief="${page.lab?.id}"
      data-needs="${listRequiredSteps(page).join(' ')}"
    >
      <summary>Show me anyway</summary>
      ${content}
    </details>`,
});

/** Renders a note's subtitle, such as "Note 11, about 50 minutes". */
function renderFacts({ file, text }: SitePage): Html {
  const minutes = text?.front?.get('minutes');
  const time = minutes && `, about ${minutes} minutes`;
  return html`<p class="facts">Note ${file.slice(0, 2)}${time}</p> `;
}

/** Renders the "Without a terminal" links at the top of the first note and of each assignment. */
function renderBrowserLinks({ kind, file, lab }: SitePage, { pages }: SiteLinks): Html | undefined {
  if (kind !== 'assignment' && !file.startsWith('00-')) return undefined;
  const ways = pages.flatMap((page) => {
    if (page.kind === 'example' && lab?.id === 'lab1')
      return html`<a href="${page.file}">Do the worked example</a>`;
    const isEditor = page.kind === 'editor' && page.lab === lab;
    return isEditor ? html`<a href="${page.file}">Open the editor</a>` : [];
  });
  return ways.length > 0 ? html`<p class="ways in">Without a terminal: ${ways}</p>` : undefined;
}

/** The number of tokens in the title: `heading_open`, `inline` and `heading_close`. */
const TITLE_LENGTH = 3;

export function renderText(page: SitePage, links: SiteLinks, progress: Progress): PageBody {
  const { kind, text } = page;
  if (!text) return { content: html``, headings: [] };
  const { headings } = text;
  const isLesson = kind === 'note' || kind === 'assignment';
  const whole =
    kind === 'assignment'
      ? addBrowserInstructions(addAnswerOffers(text.tokens, page), page, links)
      : addLevelLinks(text.tokens, page);
  const tokens = isLesson ? adaptForBrowser(whole, page, links) : whole;
  const render = (from: number, to?: number): Html =>
    renderMarkdown({ tokens: tokens.slice(from, to), headings }, links.of(page));
  const title = html`${render(0, TITLE_LENGTH)} ${kind === 'note' ? renderFacts(page) : undefined}`;
  const body: PageBody = {
    content: render(TITLE_LENGTH),
    headings: [...headings.values()].filter(
      ({ mark }) => mark === 'h2' || (mark === 'h3' && kind === 'note'),
    ),
    hasOwnNext: text.tokens.some(isNextParagraph),
  };
  const shown = isUnlocked(progress, page) ? body : foldDebrief(page, body);
  return { ...shown, content: html`${title} ${renderBrowserLinks(page, links)} ${shown.content}` };
}

const renderProgram = (file: string, program: string): PageBody => ({
  content: html`<h1><code>${file}</code></h1>
    <pre
      class="code"
      tabindex="0"
    ><code>${file.endsWith('.ts') ? highlightCode(program) : program}</code></pre>`,
  headings: [],
});

/** Lists a folder's files without linking them, which would add hundreds of pages. */
function renderFolder(folder: string): PageBody {
  const names = listOwnNames(folder);
  return {
    content: html`<h1><code>${folder}</code></h1>
      <p>This folder of the course contains:</p>
      <ul>
        ${names.map((name) => html`<li><code>${name}</code></li>`)}
      </ul>`,
    headings: [],
  };
}

/** A skeleton in `labs/` may contain someone's solution, so a page shows the original. */
const readUnsolved = (file: string): string =>
  (file.startsWith('labs/') ? findOriginal(file) : undefined) ?? readSource(file);

/** Renders a source file that another page links to, or a folder if `source` ends with a slash. */
export const renderSource = (source: string): PageBody =>
  source.endsWith('/') ? renderFolder(source) : renderProgram(source, readUnsolved(source));
