/** Ranks the course's sections for a query, which may be a term, a comparison or a question. */
import MiniSearch from 'minisearch';
import type { SearchSection } from '../search-section.ts';

export type SearchResult = {
  readonly section: SearchSection;
  /** Whether a word of the section's text is one that matched, so that it can be highlighted. */
  isMatch(word: string): boolean;
  /** The words of the query that the section lacks. If there are any, the result is approximate. */
  readonly missing: readonly string[];
};

/** Words that only turn a topic into a question or a comparison. An answer needn't contain them. */
const FILLER: ReadonlySet<string> = new Set(
  `a about an and any are aren be between can cannot compare compared could d did didn difference
  differences do does doesn don explain for from has have how i if in is isn it its m me mean means
  my of on or re s should so t than that the their there they this to ve versus vs was we what when
  where which who why will with won would you your`.split(/\s+/),
);

/** Splits text into words. The odd elements are the words, and the even ones lie between them. */
export const splitWords = (text: string): string[] => text.split(/([\p{L}\p{N}]+)/u);

const listWords = (text: string): string[] => splitWords(text).filter((_, i) => i % 2 === 1);

/** Removes common English endings, so that "caches" finds "caching", for example. */
const stem = (word: string): string =>
  word
    .toLowerCase()
    .replace(/(?<=..)ie[sd]$/, 'y')
    .replace(/(?<=..[^su])s$/, '')
    .replace(/(?<=...)(ing|(?<!e)ed)$/, '')
    .replace(/(?<=....)(ability|able|ation|ion|ency|ence|ent|ance|ant)$/, '')
    .replace(/(?<=...)(at)?e$/, '')
    .replace(/(?<=...)at$/, '')
    .replace(/(?<=..)(\p{L})\1$/u, '$1');

/** Each word of the query that a section lacks multiplies its score by this much. */
const MISSING_WORD_WEIGHT = 0.6;

/** A reader who searches for a term usually wants it explained. */
const ROLE_WEIGHTS = { explains: 1, other: 0.8, uses: 0.15 } as const;

/** Stems blur "reliable" and "reliability", so favor a section that the query names. */
function weighName({ heading, page, terms }: SearchSection, query: string): number {
  const join = (text: string): string => ` ${listWords(text).join(' ').toLowerCase()} `;
  const typed = join(query);
  if (join(heading) === typed) return 4;
  if (heading === page && join(page).startsWith(typed)) return 4;
  return join(terms).includes(typed) ? 2 : 1;
}

/** A reader who types a command, a lab or a rule's ID wants that, however common its words are. */
function isNamedBy(query: string, { href, heading, page, ruleIds }: SearchSection): boolean {
  const typed = query.trim().toLowerCase();
  const [, command] = /^npm run ([\w-]+)/.exec(typed) ?? [];
  if (command) return href === `commands.html#${command}`;
  const [, lab] = /^lab ?(\d)$/.exec(typed) ?? [];
  if (lab) return href.startsWith(`lab${lab}.html#`) && heading === page;
  return ruleIds?.includes(typed) ?? false;
}

/** Several labs may have a rule with the same ID. All but the best match go after other results. */
function demoteRepeatedRules(results: readonly SearchResult[]): SearchResult[] {
  const rules = results.filter(({ section }) => section.ruleIds);
  const isRepeat = ({ section }: SearchResult): boolean =>
    section.ruleIds !== undefined &&
    section !== rules.find((rule) => rule.section.heading === section.heading)?.section;
  return [...results.filter((result) => !isRepeat(result)), ...results.filter(isRepeat)];
}

/** The page handles keys after indexing this many sections, so that typing stays responsive. */
const CHUNK_SIZE = 100;

/** Indexes the sections, and returns a function that lists a query's results, best first. */
export async function createSearch(
  sections: readonly SearchSection[],
): Promise<(query: string) => SearchResult[]> {
  /** The stem of each word in the course. */
  const vocabulary = new Map<string, string>();
  const index = new MiniSearch<SearchSection>({
    fields: ['heading', 'page', 'terms', 'text'],
    tokenize: listWords,
    processTerm: (word) => {
      const lower = word.toLowerCase();
      if (!vocabulary.has(lower)) vocabulary.set(lower, stem(lower));
      return vocabulary.get(lower);
    },
  });
  await index.addAllAsync(sections, { chunkSize: CHUNK_SIZE });
  const stems = new Set(vocabulary.values());

  /** A half-typed word can already be longer than its stem, as "linearizabi" is. */
  function findStem(word: string): string {
    if (stems.has(stem(word))) return stem(word);
    const whole = [...vocabulary].find(
      ([long, short]) => long.startsWith(word) && word.startsWith(short),
    );
    return whole?.[1] ?? stem(word);
  }

  return (query) => {
    const all = listWords(query.toLowerCase());
    const topics = all.filter((word) => !FILLER.has(word));
    const words = new Map((topics.length > 0 ? topics : all).map((word) => [findStem(word), word]));
    const found = index.search([...words.keys()].join(' '), {
      processTerm: (term) => term,
      boost: { heading: 4, page: 2, terms: 3 },
      prefix: (term, i) => i === words.size - 1 || !stems.has(term),
      fuzzy: (term) => !stems.has(term) && 0.2,
    });
    const results = found.flatMap(({ id, terms, score }) => {
      const section = sections[Number(id)];
      if (!section) return [];
      const missing = [...words].flatMap(([term, word]) =>
        terms.some((one) => one.startsWith(term)) ? [] : word,
      );
      const weight =
        score *
        ROLE_WEIGHTS[section.role] *
        weighName(section, query) *
        MISSING_WORD_WEIGHT ** missing.length;
      return { section, missing, weight, isMatch: (word: string) => terms.includes(stem(word)) };
    });
    const rank = ({ section }: SearchResult): number => Number(isNamedBy(query, section));
    const ranked = results.toSorted((a, b) => rank(b) - rank(a) || b.weight - a.weight);
    return demoteRepeatedRules(ranked);
  };
}
