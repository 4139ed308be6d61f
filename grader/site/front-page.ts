/** The front page: a short description, the game's first level, a sample failure, and the labs. */
import { EXAMPLE_PAGE, readSource, type Chapter, type SitePage } from './course.ts';
import { renderGame } from './game/game-page.ts';
import { GAME_PAGE } from './game/level.ts';
import { listLevels } from './game/programs.ts';
import { html, Html } from './html.ts';
import { renderLabCards } from './lab-cards.ts';
import { DESCRIPTION, type PageBody } from './page-layout.ts';
import { findUnfinishedLab, findStepToShow } from '../engine/parent/score/lab-status.ts';
import type { Progress } from '../practice/read-progress.ts';
import { findStartUrl, findStepUrl } from './step-url.ts';

type CallToAction = {
  readonly href: string | undefined;
  readonly text: string;
  readonly remark: Html;
};

/** Chooses the call to action. The page's script overrides it if the editor was used last. */
function chooseCallToAction({ labs, current }: Progress, pages: readonly SitePage[]): CallToAction {
  const open = findUnfinishedLab(
    labs.filter(({ isTaken }) => isTaken),
    current,
  );
  if (current && !open)
    return { href: 'papers.html', text: 'What to read next', remark: html`All labs are complete.` };
  if (current && open) {
    const { id } = open.lab;
    const step = findStepToShow(open.status);
    const part = open.status.partToCheck?.id;
    const command = `npm run grade ${id}${(part ?? step).toLowerCase()}`;
    // This student works in local files, so link to the assignment instead of the editor.
    const withoutEditors = pages.filter(({ kind }) => kind !== 'editor');
    return {
      href: findStepUrl(withoutEditors, id, step),
      text: `Continue with Lab ${id.slice(3)}, step ${step}`,
      remark: html`<code>${command}</code> grades ${part ? 'its whole part' : 'this step'}.`,
    };
  }
  if (pages.some(({ kind }) => kind === 'example')) {
    const remark = html`In this browser: no install, no account.`;
    return { href: EXAMPLE_PAGE, text: 'Fix your first bug', remark };
  }
  const editor = pages.find(({ kind }) => kind === 'editor');
  return editor?.lab
    ? {
        href: editor.file,
        text: `Start Lab ${editor.lab.id.slice(3)}`,
        remark: html`In this browser: no install, no account.`,
      }
    : { href: findStartUrl(pages), text: 'Start here', remark: html`You’ll need a terminal.` };
}

const PREREQUISITE = html`<p class="prerequisite">
  You need some TypeScript: if you know Python, Go or Java,
  <a href="typescript.html">one page</a> will get you started.
</p>`;

/** Offers the labs that a visitor can begin with, if the site has more than one of them. */
function renderWaysIn(pages: readonly SitePage[]): Html | undefined {
  const ways = pages.flatMap(({ kind, lab, file }) => {
    if (kind !== 'assignment' || !lab?.wayIn) return [];
    const { audience, anchor } = lab.wayIn;
    const name = `Lab ${lab.id.slice(3)}: ${lab.title}`;
    return html`<li>${audience}? <a href="${file}#${anchor}">${name}</a></li>`;
  });
  return ways.length > 1
    ? html`<ul class="ways-in" aria-label="Where to begin">
        ${ways}
      </ul>`
    : undefined;
}

/** A real report and its diagram. `npm test sample-failure -- --update` regenerates the file. */
export const SAMPLE_FAILURE = 'grader/site/sample-failure.html';

const renderSampleFailure = (): Html =>
  html`<section class="sample">
    <h2>When your code fails</h2>
    <p>
      The grader shrinks the failure to a short run. Here is its report on a bank that pays twice.
    </p>
    <div class="sample-failure">${new Html(readSource(SAMPLE_FAILURE))}</div>
  </section>`;

const MORE: readonly (readonly [file: string, text: string])[] = [
  ['workspace.html', 'Install it'],
  ['class.html', 'Teach it'],
  ['glossary.html', 'Glossary'],
  ['about.html', 'About and limitations'],
];

function renderMore(pages: readonly SitePage[], repository: string | undefined): Html {
  const links = MORE.filter(([name]) => pages.some(({ file }) => file === name));
  const clone = `git clone ${repository} partial-failure\ncd partial-failure\n`;
  return html`<nav class="more" aria-label="More">
      ${links.map(([file, text]) => html`<a href="${file}">${text}</a>`)}
    </nav>
    ${repository && html`<pre class="command" tabindex="0"><code>${clone}</code></pre>`}`;
}

/** @param repository the URL that students clone the course from */
export async function renderFrontPage(
  progress: Progress,
  chapters: readonly Chapter[],
  repository: string | undefined,
): Promise<PageBody> {
  const pages = chapters.flatMap((chapter) => chapter.pages);
  const { href, text, remark } = chooseCallToAction(progress, pages);
  const levels = listLevels();
  return {
    headings: [],
    content: html`<div class="hero">
        <div class="pitch">
          <h1 id="partial-failure">Partial Failure</h1>
          <p>${DESCRIPTION}</p>
          ${pages.some(({ file }) => file === 'typescript.html') ? PREREQUISITE : undefined}
        </div>
        ${levels[0]?.system === 'exampleBank' ? renderGame(levels[0]) : undefined}
        <p class="invitation"><a class="go" href="${href}">${text}</a> <small>${remark}</small></p>
        <div class="further">
          ${renderWaysIn(pages) ?? html`<a href="${findStartUrl(pages)}">First ten minutes</a>`}
          <a href="00-start-here.html">Read the textbook</a>
          ${levels[0] && html`<a href="${GAME_PAGE}">Break it: all ${levels.length} levels</a>`}
        </div>
      </div>
      ${renderSampleFailure()}
      <h2>The labs</h2>
      <div class="labs">${await renderLabCards(progress, chapters)}</div>
      ${renderMore(pages, repository)}`,
  };
}
