/** Renders the static HTML for `labN-editor.html`. The scripts in `page/` make it interactive. */
import { findDefaultSuite } from '../../../course/install/handout.ts';
import type { Lab, Step } from '../../../kit/manifest.ts';
import { renderAnswerOffer } from '../../answers/answer-offer.ts';
import type { SitePage } from '../../course.ts';
import { FIRST_MINUTES } from '../../first-minutes.ts';
import { BOARD_LABS } from '../../game/own/find-written-step.ts';
import { linkGlossary } from '../../glossary-links.ts';
import { html, Html } from '../../html.ts';
import type { SiteLinks } from '../../links.ts';
import { EDITOR_POLICY } from '../../page-layout.ts';
import { renderMarkdown } from '../../render-markdown.ts';
import { renderAllRules } from '../../rules-page.ts';
import { leaveOutStepTasks } from '../../step-tasks.ts';
import { nameLab } from '../text/commands.ts';
import { renderEditorHelp } from './editor-help.ts';
import { leaveOutAbsentFiles } from './leave-out-absent-files.ts';
import { renderNoteSections } from './note-sections.ts';

/** Assignment sections that the editor omits because they are about using the terminal. */
const TERMINAL_SECTIONS = [FIRST_MINUTES, 'How the course works', 'How to run it'];

type Section = { readonly title: string; readonly content: Html };

/** Renders an assignment's introduction (without its title), followed by each `h2` section. */
function renderSections(assignment: SitePage, links: SiteLinks): Section[] {
  const { tokens = [], headings = new Map() } = assignment.text ?? {};
  const starts = tokens.flatMap(({ type, tag }, i) =>
    type === 'heading_open' && (tag === 'h1' || tag === 'h2') ? i : [],
  );
  return starts.map((start, i) => {
    const all = tokens.slice(i === 0 ? start + 3 : start, starts[i + 1]);
    // Drop the paragraph that introduces the hints, since the editor has a Hint button instead.
    const hints = all.findIndex(({ content }) => content.startsWith('**Hints.**'));
    const shown = hints < 0 ? all : all.toSpliced(hints - 1, 3);
    const linked = linkGlossary(leaveOutAbsentFiles(leaveOutStepTasks(shown)), links.pages);
    const content = renderMarkdown({ tokens: linked, headings }, links.elsewhere(assignment));
    return { title: tokens[start + 1]?.content ?? '', content };
  });
}

/** Renders the links to papers from the lab's introduction, so they can appear with every step. */
function renderPapers(sections: readonly Section[]): Html | undefined {
  const links = sections[0]?.content.text.match(/<a href="https:[^]*?<\/a>/g);
  return links
    ? html`<p id="papers">Keep these open as you work: ${new Html(links.join(', '))}.</p>`
    : undefined;
}

function renderSteps({ parts }: Lab): Html {
  const renderStep = ({ id, title }: Step): Html =>
    html`<label title="${title}">
      <input type="radio" name="step" id="step-${id}" value="${id}" />${id}
    </label>`;
  return html`<fieldset id="steps" aria-label="Steps">
    ${parts.map(({ steps }) => html`<span>${steps.map(renderStep)}</span>`)}
  </fieldset>`;
}

const BOARD_TAB = html`<button type="button" id="show-board">Break it</button>`;

function renderGuide(lab: Lab, sections: readonly Section[], notes: Html[], rules: Html): Html {
  const findPart = ({ title }: Section): string | undefined => /^Part ([A-Z])\b/.exec(title)?.[1];
  const parts = sections.filter((one) => findPart(one) !== undefined);
  const others = sections.filter(
    (one) => !parts.includes(one) && !TERMINAL_SECTIONS.includes(one.title),
  );
  return html`<section id="guide" aria-label="The assignment">
    <div class="bar tabs">
      <button type="button" id="show-step">Your step</button>
      <button type="button" id="show-lab">What is given</button>
      <button type="button" id="show-rules">Rules</button>
      <button type="button" id="show-run">The run</button>
      ${BOARD_LABS.includes(lab.id) ? BOARD_TAB : undefined}
      <select id="scenario" aria-label="Scenario"></select>
    </div>
    <nav id="step-bar" aria-label="Previous and next step">
      <button type="button" id="previous-step">←</button>
      <button
        type="button"
        id="current-step"
        title="Show this step’s text"
        aria-live="polite"
      ></button>
      <button type="button" id="next-step">→</button>
    </nav>
    ${renderSteps(lab)}
    <div class="text" id="step" tabindex="0">
      <div id="finish"></div>
      <div id="task"></div>
      ${renderPapers(sections)}
      ${parts.map((one) => html`<div data-part="${findPart(one)}">${one.content}</div>`)} ${notes}
    </div>
    <div class="text" id="lab" tabindex="0">${others.map(({ content }) => content)}</div>
    <div class="text" id="rules" tabindex="0">${rules}</div>
    <div id="run" hidden><div id="stage"></div></div>
    <div id="board" hidden></div>
  </section>`;
}

/** Renders a template for each answer's closed fold, which the step cards copy. */
const renderAnswerTemplates = (lab: Lab, assignment: SitePage | undefined): Html[] =>
  (assignment?.answers ?? []).map(
    (answer) =>
      html`<template id="answer-${answer.steps[0]}" data-answer-for="${answer.steps.join(' ')}"
        >${renderAnswerOffer(lab, answer, true)}</template
      >`,
  );

const renderSplitter = (id: string, orientation: string, share: number, label: string): Html =>
  html`<div
    id="${id}"
    role="separator"
    tabindex="0"
    aria-orientation="${orientation}"
    aria-valuenow="${share}"
    aria-label="${label}"
    title="Drag to resize, or double-click to reset"
  ></div>`;

const WRITING = html`<section id="writing" aria-label="Your code">
  <div class="bar tabs">
    <div id="tabs"></div>
    <button type="button" id="add" aria-label="Add a file" title="Add a file">+</button>
    <span class="room"></span>
    <button type="button" id="format" title="Fix this file’s indentation and spacing (Shift+Alt+F)">
      Format
    </button>
    <select id="given" aria-label="Given files">
      <option value="" disabled>Given files</option>
    </select>
  </div>
  <div id="code"></div>
  <div class="bar foot">
    <span id="file"></span>
    <button type="button" class="inline" id="rename">Rename</button>
    <button type="button" class="inline" id="delete">Delete</button>
    <button type="button" class="inline" id="reset">Reset to skeleton</button>
    <span class="room"></span>
    <span id="types"></span>
    <label><input type="checkbox" id="tab-indents" checked />Tab indents</label>
    <span id="tab-help">Esc, then Tab, leaves the editor</span>
  </div>
</section>`;

/** @param lower the labs that this one depends on, limited to those available on this site */
function renderResults(lower: readonly Lab[]): Html {
  const names = lower.map(({ id }) => nameLab(id)).join(' and ');
  const base = html`<label title="When this is off, the lab runs on your own code for ${names}">
    <input type="checkbox" id="on-reference" />Use the reference ${names}
  </label>`;
  return html`<section id="results" aria-label="Grading results">
    <div class="bar">
      <button type="button" class="primary" id="grade-step">Grade <kbd>Ctrl+Enter</kbd></button>
      <button type="button" id="grade-part" title="Grade the part">Part</button>
      <button type="button" id="grade-lab" title="Grade the whole lab">Whole lab</button>
      ${lower.length > 0 ? base : undefined}
      <span id="status" role="status"></span>
      <button type="button" id="stop" hidden>Stop</button>
      <progress id="progress" aria-label="Grading progress" hidden></progress>
    </div>
    <div id="report" tabindex="0">
      <p>
        Read the instructions for your step, write the code, and press Grade. The grader runs your
        program in this browser, on a simulated unreliable network.
      </p>
      <p>If your code breaks a rule, the report shows the rule and a shrunk (simplified) run.</p>
    </div>
    <div class="bar foot">
      <span class="room">This grade is unofficial. To submit your work, download it.</span>
      <span id="stale" hidden>The code has changed since it was graded.</span>
    </div>
  </section>`;
}

const renderHeader = (lab: Lab): Html =>
  html`<header>
    <a class="name" href="index.html">Partial Failure</a>
    <h1>${nameLab(lab.id)}: ${lab.title}</h1>
    <span id="points"></span>
    <span id="saved"></span>
    <button type="button" id="download">Download zip</button>
    <button type="button" id="open">Open zip…</button>
    <input type="file" id="picker" multiple hidden />
    <button type="button" id="versions">Earlier versions</button>
    <button type="button" popovertarget="help" id="show-help">Help</button>
  </header>`;

const renderSuiteNotice = ({ id }: Lab): Html =>
  html`<p class="notice">
    This editor runs the built-in tests, but your instructor has changed them. To see your score,
    run npm run grade ${id} in your workspace.
  </p>`;

export async function renderEditorPage(
  lab: Lab,
  pages: readonly SitePage[],
  links: SiteLinks,
  warning?: string,
): Promise<string> {
  const assignment = pages.find((page) => page.kind === 'assignment' && page.lab === lab);
  const sections = assignment ? renderSections(assignment, links) : [];
  const notes = assignment ? renderNoteSections(assignment, links) : [];
  const lower = lab.lower.filter((one) => pages.some((page) => page.lab === one));
  return html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta http-equiv="Content-Security-Policy" content="${EDITOR_POLICY}" />
        <meta name="viewport" content="width=device-width" />
        <title>${nameLab(lab.id)} editor · Partial Failure</title>
        <link rel="icon" href="assets/icon.svg" />
        <link rel="stylesheet" href="assets/site.css" />
        <link rel="stylesheet" href="assets/editor.css" />
        <script defer src="assets/editor-data-${lab.id}.js"></script>
        <script defer src="assets/editor.js"></script>
      </head>
      <body class="editor" data-lab="${lab.id}">
        ${renderHeader(lab)}
        <p id="loading">The editor is loading. It needs JavaScript.</p>
        ${warning && html`<p class="notice urgent" role="alert">${warning}</p>`}
        ${findDefaultSuite(lab) && renderSuiteNotice(lab)}
        <div id="notices"></div>
        <main>
          ${renderGuide(lab, sections, notes, await renderAllRules(lab, pages))}
          ${renderSplitter('side', 'vertical', 33, 'Assignment pane width')}
          <div id="desk">
            ${WRITING} ${renderSplitter('above', 'horizontal', 72, 'Code pane height')}
            ${renderResults(lower)}
          </div>
        </main>
        ${renderEditorHelp(lab, pages)} ${renderAnswerTemplates(lab, assignment)}
      </body>
    </html>`.text;
}
