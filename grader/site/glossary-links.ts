/** Links technical terms to their glossary entries. */
import type { SitePage } from './course.ts';
import { editInlineTokens, isInside, replaceMatches } from './edit-tokens.ts';
import { html, type Html } from './html.ts';
import type { Token } from '../publish/markdown.ts';
import { findSections } from './search-sections.ts';

/** The terms to link. Ambiguous words such as "term", "link" and "index" are left out. */
export const GLOSSARY_WORDS: readonly string[] = [
  'node',
  'datagram',
  'plain data',
  'wire format',
  'virtual time',
  'seed',
  'timeline',
  'scenario',
  'swarm',
  'nemesis',
  'calm',
  'mutant',
  'memo',
  'incarnation',
  'deadline',
  'jitter',
  'idempotent',
  'watermark',
  'straggler',
  'quorum',
  'heartbeat',
  'no-op',
  'clerk',
  'linearizable',
  'tombstone',
  'version vector',
];

/** Matches lowercase only, because "Node" usually means Node.js. */
const WORD = new RegExp(`(?<![\\w-])(${GLOSSARY_WORDS.join('|')})s?(?![\\w-])`, 'g');

type Entry = ReturnType<typeof findSections>[number];

const findGlossary = (pages: readonly SitePage[]): SitePage | undefined =>
  pages.find(({ source }) => source === 'notes/glossary.md');

function renderTerm({ file }: SitePage, { anchor, text }: Entry, word: string): Html {
  const meaning = text.replace(/\s\(\d\d(, \d\d)*\)/g, '');
  return html`<a class="term" href="${file}#${anchor}" title="${meaning}">${word}</a>`;
}

/** Glossary terms that can appear in any lab's grading reports. */
export const REPORT_WORDS: readonly string[] = ['scenario', 'seed', 'fault', 'node', 'calm'];

export function renderReportWords(pages: readonly SitePage[]): Html[] {
  const glossary = findGlossary(pages);
  if (!glossary?.text) return [];
  return findSections(glossary.text)
    .filter(({ heading }) => REPORT_WORDS.includes(heading))
    .map((entry, i) => html`${i > 0 ? ',' : ''} ${renderTerm(glossary, entry, entry.heading)}`);
}

/** Links the first occurrence of each term, unless it's in bold, which marks a definition. */
export function linkGlossary(tokens: readonly Token[], pages: readonly SitePage[]): Token[] {
  const glossary = findGlossary(pages);
  if (!glossary?.text) return [...tokens];
  const entries = findSections(glossary.text);
  const unlinked = new Map(entries.map((entry) => [entry.heading, entry]));
  return editInlineTokens(tokens, (word, before) => {
    if (word.type !== 'text') return undefined;
    return replaceMatches(word, WORD, (match) => {
      const entry = unlinked.get(match) ?? unlinked.get(match.slice(0, -1));
      if (!entry) return undefined;
      unlinked.delete(entry.heading);
      return isInside(before, 'strong') ? undefined : renderTerm(glossary, entry, match);
    });
  });
}
