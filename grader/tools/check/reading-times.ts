/** Checks the notes' reading times, using the method under "Reading times" in notes/README.md. */
import { findHeadingToken, type MarkdownPage, type Token } from '../../publish/markdown.ts';
import type { MarkdownPages } from './links.ts';
import type { Problem } from '../problem.ts';

const INDEX = 'notes/README.md';
/** The pages whose tables assign reading. */
const READING_LISTS = new Set([INDEX, 'notes/short-route.md']);
const NOTE = /^notes\/\d\d-[^/]*\.md$/;
const WORDS_PER_MINUTE = 120;
const MINUTES_PER_RUN = 2;
const PREDICTION = /\*\*predict/i;

const roundTo = (step: number, value: number): number => step * Math.round(value / step);

function countWords(tokens: readonly Token[]): number {
  const texts = tokens.map(({ children }) =>
    (children ?? [])
      .filter(({ type }) => type !== 'image' && type !== 'html_inline')
      .map(({ type, content }) => (type === 'softbreak' ? ' ' : content))
      .join(''),
  );
  return texts.join(' ').match(/\S+/g)?.length ?? 0;
}

/** The minutes for a run, code listing, drawing or prediction, apart from its words. */
function estimateExtraMinutes({ type, info, content, children }: Token): number {
  // A setup repeats part of its run, and a block without a language is just a command.
  if (info.includes(' setup=')) return 0;
  if (type === 'fence' && info !== '') return info.includes(' run=') ? MINUTES_PER_RUN : 1;
  if (type !== 'inline') return 0;
  const drawings = (children ?? []).filter((child) => child.type === 'image').length;
  return drawings + (PREDICTION.test(content) ? 1 : 0);
}

function estimateMinutes(tokens: readonly Token[]): number {
  const extra = tokens.reduce((sum, token) => sum + estimateExtraMinutes(token), 0);
  return Math.max(5, roundTo(5, countWords(tokens) / WORDS_PER_MINUTE + extra));
}

/** The tokens from the heading `first` to the end of the section `last`, with its subsections. */
function sliceSections({ tokens, headings }: MarkdownPage, first: Token, last: Token): Token[] {
  const lastIndex = tokens.indexOf(last);
  const end = tokens.findIndex(
    (token, i) => i > lastIndex && headings.has(token) && token.tag <= last.tag,
  );
  return tokens.slice(tokens.indexOf(first), end < 0 ? undefined : end);
}

/**
 * The text that a table row of a list assigns: a whole note, one section, or the sections from
 * its first link through its last.
 */
function findAssignedText(row: Token, index: MarkdownPage, pages: MarkdownPages): readonly Token[] {
  const links = index.links
    .filter(({ line }) => line === row.map?.[1])
    .map(({ href }) => `notes/${href}`.split('#'))
    .filter(([file = '']) => NOTE.test(file));
  const note = pages.get(links[0]?.[0] ?? '');
  if (!note) return [];
  const [first, last] = [links[0], links.at(-1)].map((link) =>
    findHeadingToken(note, link?.[1] ?? ''),
  );
  return first && last ? sliceSections(note, first, last) : note.tokens;
}

function formatReadingTime(tokens: readonly Token[]): string {
  const minutes = estimateMinutes(tokens);
  const words = roundTo(500, countWords(tokens)).toLocaleString('en-US');
  const time = minutes < 120 ? `${minutes} minutes` : `${roundTo(0.5, minutes / 60)} hours`;
  return `About ${words} words, or ${time} of reading.`;
}

/**
 * Each section of a list whose tables assign text must say how long that text is. The index needs
 * no total.
 */
function checkReadingList(file: string, index: MarkdownPage, pages: MarkdownPages): Problem[] {
  return [...index.headings.keys()].flatMap((heading) => {
    const section = sliceSections(index, heading, heading);
    const assigned = section
      .filter(({ type }) => type === 'tr_open')
      .flatMap((row) => findAssignedText(row, index, pages));
    if ((file === INDEX && heading.tag === 'h1') || assigned.length === 0) return [];
    const sentence = formatReadingTime(assigned);
    const opening = section.find(({ type }, i) => type === 'inline' && i > 1);
    if (opening?.content.startsWith(sentence)) return [];
    const text = `lacks the current reading time. Begin this section with "${sentence}"`;
    return [{ file, line: heading.map?.[1] ?? 1, text }];
  });
}

export function checkReadingTimes(pages: MarkdownPages): Problem[] {
  return [...pages].flatMap(([file, page]) => {
    if (READING_LISTS.has(file)) return checkReadingList(file, page, pages);
    if (!NOTE.test(file)) return [];
    const minutes = String(estimateMinutes(page.tokens));
    if (page.front?.get('minutes') === minutes) return [];
    const text = `lacks the current reading time. Write "minutes: ${minutes}" in its front matter.`;
    return [{ file, line: 1, text }];
  });
}
