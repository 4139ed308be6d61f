import { listHtmlAnchors, measureFoldChange, type MarkdownPage } from '../../publish/markdown.ts';
import type { MarkdownPages } from './links.ts';
import type { Problem } from '../problem.ts';

const FRONT_MATTER_KEYS = ['title', 'minutes'];

/** Checks the front matter, anchors, answers and runs of each numbered note. */
export function checkNotes(pages: MarkdownPages): Problem[] {
  return [...pages].flatMap(([file, page]) => {
    if (!/^notes\/\d\d-[^/]*\.md$/.test(file)) return [];
    const texts = [...findFrontMatterProblems(page), ...findDuplicateAnchors(page)];
    const problems = texts.map((text) => ({ file, line: 1, text }));
    return [
      ...problems,
      ...findRawAnswers(page).map((line) => ({ file, line, text: RAW_ANSWER })),
      ...findLongRuns(file, page),
      ...findHiddenSetups(file, page),
    ];
  });
}

/** The longest run that a note may show. A longer one would distract from the note's point. */
const MAX_RUN_LINES = 60;

const findLongRuns = (file: string, { fences }: MarkdownPage): Problem[] =>
  fences.flatMap(({ info, open, close }) => {
    const length = close - open - 1;
    if (!/^text\s+run=/.test(info) || length <= MAX_RUN_LINES) return [];
    const text =
      `has a run of ${length} lines; the limit is ${MAX_RUN_LINES}. ` +
      'Say in the `focus` of its play what it is about.';
    return [{ file, line: open, text }];
  });

/**
 * Finds predictions whose answer is a collapsed run, but that have no `setup=` block. In plain
 * Markdown, the reader would have to open the answer to learn what the run is about.
 */
function findHiddenSetups(file: string, { tokens }: MarkdownPage): Problem[] {
  let isAsked = false;
  return tokens.flatMap((token, index) => {
    if (token.type === 'inline' && /\*\*predict/i.test(token.content)) isAsked = true;
    if (token.type === 'heading_open') isAsked = false;
    if (!isAsked || measureFoldChange(token) <= 0) return [];
    isAsked = false;
    const run = /^text\s+run=("[^"]*")/.exec(tokens[index + 1]?.info ?? '')?.[1];
    const setup = `text setup=${run}`;
    if (run === undefined || tokens[index - 1]?.info === setup) return [];
    const text = `hides a prediction's setup. Add an empty \`${setup}\` block above this line.`;
    return [{ file, line: (token.map?.[0] ?? 0) + 1, text }];
  });
}

const RAW_ANSWER =
  'has an answer directly after </summary>, where Markdown stays as it is. ' +
  'Put a blank line between them.';

/** Finds answers that directly follow `</summary>`, where Markdown isn't rendered. */
const findRawAnswers = ({ tokens }: MarkdownPage): number[] =>
  tokens.flatMap(({ type, content, map }) => {
    const isText = type === 'html_block' || type === 'inline';
    return isText && map && /<\/summary>\s*[^<\s]/.test(content) ? [map[0] + 1] : [];
  });

/**
 * Finds anchors that occur twice in a page. A browser jumps to the first match, so a new heading
 * could take over the links to an older anchor.
 */
function findDuplicateAnchors({ headings, tokens }: MarkdownPage): string[] {
  return tokens
    .flatMap((token) => headings.get(token)?.anchor ?? listHtmlAnchors(token))
    .filter((anchor, index, all) => all.indexOf(anchor) < index)
    .map((anchor) => `defines "#${anchor}" twice. Rename the heading, or remove the extra <a id>.`);
}

function findFrontMatterProblems({ front }: MarkdownPage): string[] {
  const all = FRONT_MATTER_KEYS.join(' and ');
  if (!front)
    return [`has no front matter. Begin with a block between two lines of ---, with ${all}.`];
  const missing = FRONT_MATTER_KEYS.flatMap((key) => {
    const value = front.get(key);
    if (value === undefined) return [`lacks "${key}" in its front matter, which has ${all}.`];
    return value === '' ? [`says nothing under "${key}" in its front matter.`] : [];
  });
  const unknown = [...front.keys()]
    .filter((key) => !FRONT_MATTER_KEYS.includes(key))
    .map((key) => `has "${key}" in its front matter, which nothing reads. Keep only ${all}.`);
  return [...missing, ...unknown];
}
