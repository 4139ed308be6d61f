/** Renders the excerpt from the notes that the editor shows for each step. */
import { findPlay, isNowDo, listCommands } from '../../adapt-for-browser.ts';
import type { SitePage } from '../../course.ts';
import { createRawHtml } from '../../edit-tokens.ts';
import { linkGlossary } from '../../glossary-links.ts';
import { html, Html } from '../../html.ts';
import type { SiteLinks } from '../../links.ts';
import { findHeadingToken, type Token } from '../../../publish/markdown.ts';
import { findRecordedRun, namePlay } from '../../play-urls.ts';
import { renderMarkdown } from '../../render-markdown.ts';

/**
 * A group of steps that link to the same section of the notes. `further` holds the steps' other
 * reading links, as a map from URL to title.
 */
type StepGroup = { readonly steps: string[]; readonly further: Map<string, string> };

/** Groups steps by the URL of their note section, which is the first link in a step's hints. */
function groupSteps(assignment: SitePage, links: SiteLinks): Map<string, StepGroup> {
  const groups = new Map<string, StepGroup>();
  let step: string | undefined;
  for (const { content, children } of assignment.text?.tokens ?? []) {
    step = /^<details><summary><b>([A-Z]\d)<\/b>/.exec(content)?.[1] ?? step;
    if (step === undefined) continue;
    const [first, ...others] = (children ?? []).flatMap((word) =>
      word.type === 'link_open' ? links.of(assignment).resolve(String(word.attrGet('href'))) : [],
    );
    if (first === undefined) continue;
    const group: StepGroup = groups.get(first) ?? { steps: [], further: new Map() };
    groups.set(first, group);
    group.steps.push(step);
    for (const address of others) {
      const [file, anchor] = address.split('#');
      const note = links.pages.find((page) => page.file === file && page.kind === 'note');
      if (note) group.further.set(address, anchor ? findSection(note, anchor).title : note.title);
    }
    step = undefined;
  }
  return groups;
}

/** The section that an anchor leads to, up to the next heading of any level. */
function findSection({ text }: SitePage, anchor: string): { title: string; body: Token[] } {
  const heading = text && findHeadingToken(text, anchor);
  if (!heading) return { title: '', body: [] };
  const rest = text.tokens.slice(text.tokens.indexOf(heading) + 3);
  const end = rest.findIndex(({ type }) => type === 'heading_open');
  return {
    title: text.headings.get(heading)?.text ?? '',
    body: end < 0 ? rest : rest.slice(0, end),
  };
}

/**
 * Adapts a section to the editor's side pane. Run figures are too wide, so they become links. "Now
 * do" prompts are dropped, since the reader is already on that step.
 */
function fitIntoPane(body: readonly Token[], links: SiteLinks): Token[] {
  const runOf = (index: number): string | undefined => findRecordedRun(body[index]?.info ?? '');
  const shown = new Set(body.map((_, index) => namePlay(runOf(index) ?? '')));
  const isFoldOfRun = (index: number): boolean =>
    runOf(index + 1) !== undefined &&
    body[index]?.content.startsWith('<details') === true &&
    body[index + 2]?.content.trim() === '</details>';
  return body.flatMap((token, index) => {
    if (body.slice(Math.max(0, index - 1), index + 2).some(isNowDo)) return [];
    if (isFoldOfRun(index) || isFoldOfRun(index - 2)) return [];
    const run = runOf(index);
    if (run !== undefined) {
      const play = namePlay(run);
      const link = html`<a href="${links.plays.get(play)}"
        >Watch the example run ${play.slice(5)}</a
      >`;
      return createRawHtml(token, html`<p class="ways">${link}</p>`);
    }
    const commands = listCommands(token);
    if (commands.length === 0) return token;
    // Emit the commands as inline code, which the editor's script turns into buttons or links.
    const others = commands.filter((one) => !shown.has(findPlay(one) ?? one));
    return createRawHtml(token, html`${others.map((one) => html`<p><code>${one}</code></p>`)}`);
  });
}

/** Rewords phrases like "check your prediction" if the excerpt doesn't include the question. */
export function leaveOutPredictions(text: string): string {
  const asked = text.search(/<strong>predict/i);
  const before = asked < 0 ? text : text.slice(0, asked);
  const reworded = before
    .replace(/\b(c)heck\s+your\s+prediction(\s+about)?/gi, (_, first, about) =>
      [first === 'C' ? 'See' : 'see', 'what happens', ...(about ? ['to'] : [])].join(' '),
    )
    .replaceAll('Answer to the prediction', 'What happens')
    .replace(/the answer to the prediction is <em>\w+<\/em>: /g, '');
  return reworded + text.slice(before.length);
}

export function renderNoteSections(assignment: SitePage, links: SiteLinks): Html[] {
  return [...groupSteps(assignment, links)].flatMap(([address, { steps, further }]) => {
    const [file = '', anchor = ''] = address.split('#');
    const note = links.pages.find((page) => page.file === file);
    if (!note) return [];
    const { title, body } = findSection(note, anchor);
    const tokens = linkGlossary(fitIntoPane(body, links), links.pages);
    const { text } = renderMarkdown({ tokens, headings: new Map() }, links.elsewhere(note));
    // Strip anchors, which belong on the note's own page, and load images only when they're shown.
    const content = leaveOutPredictions(text)
      .replace(/<a id="[^"]*"><\/a>/g, '')
      .replaceAll('<img ', '$&loading="lazy" ');
    const more = [...further].map(
      ([href, name]) => html` Also read <a href="${href}">${name}</a>.`,
    );
    return html`<details class="note" data-steps="${steps.join(' ')}" open hidden>
      <summary>From note ${file.slice(0, 2)}: ${title}</summary>
      <p class="dim">This is an excerpt from <a href="${file}">a longer note</a>.${more}</p>
      ${new Html(content)}
      <p><a href="${address}">Continue reading note ${file.slice(0, 2)}</a></p>
    </details>`;
  });
}
