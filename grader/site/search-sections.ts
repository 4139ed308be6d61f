/** Extracts the course's text for the search index. */
import {
  measureFoldChange,
  type Heading,
  type MarkdownPage,
  type Token,
} from '../publish/markdown.ts';
import { loadKit } from '../labs/run-scenario.ts';
import { LABS, type Lab } from '../labs/index.ts';
import type { SitePage } from './course.ts';
import type { SearchSection } from './search-section.ts';

const wordsOf = ({ type, content, children }: Token): string => {
  if (type === 'text' || type === 'code_inline') return content;
  return type === 'softbreak' ? ' ' : (children ?? []).map(wordsOf).join('');
};

const listBoldWords = ({ children }: Token): string[] =>
  (children ?? []).flatMap((word, i, all) =>
    all[i - 1]?.type === 'strong_open' ? wordsOf(word) : [],
  );

/** Code spells two words as one: `commitIndex` for "commit index", and `lab3` for "Lab 3". */
const listIdentifiers = (heading: string): string[] =>
  /^[a-z]+ [a-z]+$|^Lab \d(?=:)/.exec(heading)?.map((words) => words.replace(' ', '')) ?? [];

type Section = Omit<SearchSection, 'id' | 'href' | 'page' | 'role'> & { readonly anchor: string };

const HEADINGS = new Set<string | undefined>(['heading_open', 'th_open']);

/** Splits a page into plain-text sections. Skips <details> blocks, to avoid revealing answers. */
export function findSections({ tokens, headings }: MarkdownPage): Section[] {
  const sections: { heading: Heading; texts: Token[] }[] = [];
  let folds = 0;
  for (const [index, token] of tokens.entries()) {
    const heading = headings.get(token);
    if (heading) sections.push({ heading, texts: [] });
    folds += measureFoldChange(token);
    const isText = token.type === 'inline' && !HEADINGS.has(tokens[index - 1]?.type);
    if (isText && folds === 0) sections.at(-1)?.texts.push(token);
  }
  return sections.map(({ heading, texts }) => ({
    heading: heading.text,
    anchor: heading.anchor,
    terms: [...texts.flatMap(listBoldWords), ...listIdentifiers(heading.text)].join(' '),
    text: texts.map(wordsOf).join(' '),
  }));
}

/** Creates one search entry for each rule that a lab defines. */
async function findRuleSections(lab: Lab): Promise<Section[]> {
  const { rules } = (await loadKit(lab.id)).rules;
  const own = rules.filter((rule) => rule.lab === undefined);
  // Later labs check this lab's rules under longer names, such as `raft/one-vote`.
  const kits = await Promise.all(LABS.map(({ id }) => loadKit(id)));
  const inherited = kits.flatMap((kit) => kit.rules.rules).filter((rule) => rule.lab === lab.id);
  return own.map(({ id, sentence }) => {
    const names = new Set(
      inherited.map((rule) => rule.id).filter((name) => name.endsWith(`/${id}`)),
    );
    const terms = [...names].join(' ');
    return { heading: id, anchor: id, terms, text: sentence, ruleIds: [id, ...names] };
  });
}

/** The pages that list commands or pose problems. */
const USING_PAGES = /^(commands|questions|problems|exam-problems)\.html$/;

function findRole({ kind, file }: SitePage, { heading }: Section): SearchSection['role'] {
  if (USING_PAGES.test(file) || heading === 'Exercises') return 'uses';
  return kind === 'note' || file === 'glossary.html' ? 'explains' : 'other';
}

export async function collectSearchSections(
  pages: readonly SitePage[],
): Promise<readonly SearchSection[]> {
  const found = pages.map(async (page) => {
    const { kind, lab, text, title, file } = page;
    const sections =
      kind === 'rules' && lab ? await findRuleSections(lab) : text ? findSections(text) : [];
    return sections.map(({ anchor, ...section }) => ({
      ...section,
      role: findRole(page, { anchor, ...section }),
      page: title,
      href: `${file}#${anchor}`,
    }));
  });
  return (await Promise.all(found)).flat().map((section, id) => ({ id, ...section }));
}
