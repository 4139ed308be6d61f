/** The game's static HTML, which is visible before its script loads. */
import type { SitePage } from '../course.ts';
import { createRawHtml } from '../edit-tokens.ts';
import { html, type Html } from '../html.ts';
import { findHeadingToken, type Token } from '../../publish/markdown.ts';
import type { PageBody } from '../page-layout.ts';
import { GAME_PAGE, type Level } from './level.ts';
import { LEVELS } from './levels.ts';
import { isOffered, listLevels } from './programs.ts';

/** Renders a level's text, along with empty elements for the script to fill in. */
export const renderGame = ({ title, mistake, goal, steps }: Level): Html =>
  html`<section class="game" aria-label="Break it">
    <div class="brief">
      <h2><small class="number">Level 1</small> <span class="title">${title}</span></h2>
      <p class="setting"></p>
      <p class="mistake">${mistake}</p>
      <p class="goal">${goal}</p>
    </div>
    <p class="coach" tabindex="-1" aria-live="polite"><span>${steps[0]?.tip}</span></p>
    <div class="board"><noscript>The game needs JavaScript.</noscript></div>
    <div class="guide picture">
      <div class="outcome" tabindex="-1"></div>
      <ol class="progress" aria-label="Progress"></ol>
      <p class="hint" aria-live="polite"></p>
      <p class="legend"></p>
      <p class="to-lab"></p>
      <p class="share"></p>
    </div>
  </section>`;

export function renderGamePage(): PageBody {
  const levels = listLevels();
  const links = levels.map(({ id, title }, i) => {
    const name = `Level ${i + 1}: ${title}`;
    return html`<a href="#level=${id}" title="${name}" data-level="${id}" data-name="${name}"
      >${i + 1}</a
    >`;
  });
  return {
    headings: [],
    content: html`<div class="top">
        <h1 id="break-it">Break it</h1>
        <nav class="levels" aria-label="Levels">${links}</nav>
      </div>
      ${levels[0] && renderGame(levels[0])}`,
  };
}

/** Adds a link to each game level at the end of the note section that explains its bug. */
export function addLevelLinks(
  tokens: readonly Token[],
  { file, text }: SitePage,
): readonly Token[] {
  const levels = LEVELS.filter(({ note }) => file === `${note[0]}.html`).filter(isOffered);
  return levels.reduce((all, { id, title, mistake, goal, note: [, anchor] }) => {
    const beside = text && findHeadingToken(text, anchor);
    if (!beside) return all;
    const start = all.indexOf(beside);
    const end = all.findIndex(({ type }, i) => i > start && type === 'heading_open');
    const link = html`<p class="level">
      <a href="${GAME_PAGE}#level=${id}">Break it: ${title}</a>. ${mistake} ${goal}
    </p>`;
    return all.toSpliced(end < 0 ? all.length : end, 0, createRawHtml(beside, link));
  }, tokens);
}
