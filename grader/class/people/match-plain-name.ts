/** Matches a free-form file name, such as `ada_4711_lab3` or `lab1-ada`, to a student. */
import { LABS } from '../../labs/index.ts';
import { quote } from '../../uploads/submission/items.ts';
import { listRows, type IdHit, type People } from '../tables/people.ts';
import { dropAccents, splitPlainWords } from '../tables/spelling.ts';

export type Match = {
  /** The words next to the ID that don't match the student's roster entry. */
  readonly foreign?: readonly string[];
} & (
  | {
      /** The match succeeded. `rows` has several entries for a team or a student listed twice. */
      readonly kind: 'found';
      readonly rows: readonly number[];
      readonly isByName?: boolean;
      /** A warning for the instructor, even though the match succeeded. */
      readonly warning?: string;
    }
  /** `rows` has the candidates. `why` explains the ambiguity if it isn't obvious from them. */
  | { readonly kind: 'ambiguous'; readonly rows: readonly number[]; readonly why?: string }
  /** Nobody on the roster matched. `rows` has partial matches to suggest. */
  | { readonly kind: 'unknown'; readonly rows: readonly number[] }
);

/** Turns candidate rows into a match, which is ambiguous if they are different students. */
export function judgeRows(people: People, rows: readonly number[], isByName = false): Match {
  if (rows.length === 0) return { kind: 'unknown', rows };
  return people.areSame(rows) ? { kind: 'found', rows, isByName } : { kind: 'ambiguous', rows };
}

export const DISAGREEMENT = 'The ID and the name belong to different students.';

/** Matches a group name to its members. Returns undefined if the roster has no such group. */
export function matchGroup(
  people: People,
  name: string,
  ignoresSymbols = false,
): Match | undefined {
  const alike = people.findGroup(name);
  if (alike.length === 0) return undefined;
  const rows = ignoresSymbols ? alike : people.findExactGroup(name);
  const spell = (some: readonly number[]) => [...new Set(some.map((row) => people.readGroup(row)))];
  if (spell(rows).length === 1) return { kind: 'found', rows };
  const groups = spell(alike).map(quote).join(' and ');
  return { kind: 'ambiguous', rows: alike, why: `The name is similar to the group ${groups}.` };
}

export type NameContext = {
  /** Words that appear in file names across the class, such as the assignment's title. */
  readonly shared: ReadonlySet<string>;
  /** Whether the platform puts the login last, so that `ada-2` and `ada` are different accounts. */
  readonly isLoginLast: boolean;
};

const LAB_WORDS = LABS.flatMap(({ folder }) => folder.split('-').slice(1)).join('|');

/** Matches words that describe the submission rather than the student. */
const FILLER = new RegExp(
  String.raw`^(\d+|v\d+|(lab|hw|homework|assignment|project|part|attempt|version)s?(\d+[a-e]?)?|` +
    `${LAB_WORDS}|(re)?submission|solution|final|late|new|old|fixed|updated|copy|main|master|` +
    'partial|failure|distributed|systems|abgabe)$',
);

const isFiller = (word: string, { shared }: NameContext): boolean =>
  FILLER.test(word) || shared.has(word);

/** A range of words that matches a roster ID. `from` is inclusive and `to` is exclusive. */
type Span = {
  readonly from: number;
  readonly to: number;
  readonly hits: readonly IdHit[];
  /** Whether the range covers a whole email address or only part of one. */
  readonly address?: 'whole' | 'part' | undefined;
};

/** Only this many words of a name are examined. Real submission names are shorter. */
const MAX_WORDS = 24;

/** Finds the roster IDs in a name. A longer match such as `ada.l` hides the `ada` inside it. */
function findSpans(people: People, text: string, words: readonly RegExpExecArray[]): Span[] {
  const { github } = people.roster.columns;
  const spans = words.flatMap((first, from) =>
    words.slice(from).flatMap((last, i) => {
      const id = text.slice(first.index, last.index + last[0].length);
      // A short number is a copy number or lab number, not an ID.
      const all = /^\d{1,2}$/.test(id) ? [] : people.findId(id);
      // Prefer GitHub usernames, since one student's username may be another student's login.
      const accounts = all.filter(({ column }) => github.includes(column));
      const hits = accounts.length > 0 ? accounts : all;
      if (hits.length === 0) return [];
      const rest = text.slice(last.index + last[0].length);
      const isCut = id.includes('@')
        ? /^\.\p{L}/u.test(rest)
        : rest.startsWith('@') && hits.every(({ isMailbox }) => isMailbox);
      const address = isCut ? 'part' : id.includes('@') ? 'whole' : undefined;
      return [{ from, to: from + i + 1, hits, address } as const];
    }),
  );
  const isWithin = (a: Span, b: Span): boolean => a !== b && b.from <= a.from && a.to <= b.to;
  return spans.filter((span) => !spans.some((other) => isWithin(span, other)));
}

/** Returns the words that could be part of a longer login, stopping at a word such as `lab1`. */
function takeAdjacentWords(words: readonly string[]): readonly string[] {
  const end = words.findIndex((word) => FILLER.test(word) && !/^\d+$/.test(word));
  return end < 0 ? words : words.slice(0, end);
}

/** Matches a student number or a login such as `s4711`, but not a year. */
export const LONG_NUMBER = /^(?!20[2-4]\d$)(\d{4,}|\p{L}+\d{3,}\p{L}*)$/u;

/** Whether an ID match is conclusive, rather than possibly part of someone else's longer login. */
function isConclusive(people: People, span: Span, words: readonly string[], context: NameContext) {
  const { from, to, hits } = span;
  const before = takeAdjacentWords(words.slice(0, from).toReversed());
  const after = words.slice(to);
  const isSignificant = (word: string): boolean => !isFiller(word, context);
  const { github } = people.roster.columns;
  if (span.address === 'part') return false;
  if (span.address === 'whole' && !before.some(isSignificant)) return true;
  if (context.isLoginLast) {
    const isAccount = github.length === 0 || hits.some(({ column }) => github.includes(column));
    const isBranch = after.every((word) => /^(main|master)$/.test(word));
    return isAccount && isBranch && !before.some(isSignificant);
  }
  if (to === from + 1 && LONG_NUMBER.test(words[from] ?? '')) return true;
  const rows = listRows(hits);
  const own = rows.flatMap((row) => [
    ...people.listNameWords(row),
    ...people.listIds(row).flatMap(splitPlainWords),
  ]);
  const rest = [...before.toReversed(), ...takeAdjacentWords(after)].filter(isSignificant);
  const isOwnName = people.findName(rest).some(({ row }) => rows.includes(row));
  return isOwnName || rest.every((word) => own.includes(word));
}

/** Finds other students whose names match `words`, contradicting the ID match in `rows`. */
export function findConflictingRows(
  people: People,
  words: readonly string[],
  rows: readonly number[],
): number[] {
  if (people.findName(words).some(({ row }) => rows.includes(row))) return [];
  const own = new Set(rows.flatMap((row) => people.listNameWords(row)));
  const named = words
    .filter((word) => word.length > 1 && !own.has(word))
    .flatMap((word) => [...people.findWord(word), ...listRows(people.findName([word]))]);
  return [...new Set(named)].filter((row) => !rows.includes(row));
}

/** Generic words that students use in file names. */
const GENERIC_WORD =
  /^(my)?(work|code|src|source|files?|upload|handin|submit|archive|zip|client|server|and|of|for)$/;

const dropVowels = (word: string): string => word.replaceAll(/[aeiouyø]/g, '');

/**
 * Marks an ID match as ambiguous if the words next to the ID don't resemble the student's name or
 * login. The words don't have to match a different student. To allow for name changes and
 * alternative spellings, it's enough if two of the words agree, or half of them.
 */
export function checkAdjacentWords(people: People, words: readonly string[], match: Match): Match {
  if (match.kind !== 'found' || people.findName(words).some(({ row }) => match.rows.includes(row)))
    return match;
  const names = match.rows.flatMap((row) => people.listNameWords(row));
  const logins = match.rows
    .flatMap((row) => people.listIds(row))
    .filter((id) => /^\S*\p{L}\S*$/u.test(id));
  const own = [...names, ...logins.flatMap((id) => splitPlainWords(id.replace(/@.*/, '')))];
  const isOwn = (word: string): boolean =>
    own.some(
      (one) =>
        one.startsWith(word) ||
        dropVowels(one) === dropVowels(word) ||
        (one.length > 2 && word.includes(one.slice(0, 4))),
    );
  // Skip words that we have nothing to compare with. Words with digits are compared with logins,
  // and other words with names in the same writing system.
  const canCompare = (word: string): boolean =>
    /\d/.test(word)
      ? logins.length > 0
      : names.some((one) => /[a-z]/.test(one) === /[a-z]/.test(word));
  const significant = words.filter(
    (one) => one.length > 1 && !FILLER.test(one) && !GENERIC_WORD.test(one),
  );
  const agreeing = significant.filter(isOwn);
  const others = significant.filter((word) => !isOwn(word) && canCompare(word));
  if (agreeing.length > 1 || others.length <= agreeing.length) return match;
  const why = `The roster doesn't list ${quote(others.join(' '))} for this ID.`;
  return { kind: 'ambiguous', rows: match.rows, why, foreign: others };
}

/** A submission's name in lowercase, split into words. */
type SplitName = {
  readonly text: string;
  /** Where each word is in `text`. */
  readonly tokens: readonly RegExpExecArray[];
  /** The words without their accents. */
  readonly words: readonly string[];
  /** The words that aren't filler. */
  readonly significant: readonly string[];
};

function splitIntoWords(name: string, context: NameContext): SplitName {
  const text = name.normalize('NFKC').toLowerCase();
  const tokens = [...text.matchAll(/[\p{L}\p{M}\p{N}]+/gu)].slice(0, MAX_WORDS);
  const words = tokens.map(([word]) => dropAccents(word));
  return { text, tokens, words, significant: words.filter((word) => !isFiller(word, context)) };
}

const listSpanWords = ({ words }: SplitName, { from, to }: Span): string[] => words.slice(from, to);

const listSpanRows = (spans: readonly Span[]): number[] =>
  listRows(spans.flatMap(({ hits }) => hits));

/** Finds the students whose full name is all of the words, or else all but the filler. */
function findByFullName(people: People, { words, significant }: SplitName): number[] {
  const rows = listRows(people.findName(words));
  return rows.length > 0 ? rows : listRows(people.findName(significant));
}

/** Whether a span has only significant words, and fewer of them than the whole name. */
function isPartOfName(span: Span, split: SplitName): boolean {
  const { significant } = split;
  const words = listSpanWords(split, span);
  return words.length < significant.length && words.every((word) => significant.includes(word));
}

/** What the roster IDs in a name say about its author. */
type IdEvidence = {
  /** The conclusive ID matches. */
  readonly proofs: readonly Span[];
  /** The rows that `proofs` match. */
  readonly proven: readonly number[];
  /** The ID matches that aren't just filler or words of a proven student's name. */
  readonly rivals: readonly Span[];
  /** The rows that `proofs` or `rivals` match. */
  readonly candidates: readonly number[];
};

function findIdEvidence(
  people: People,
  split: SplitName,
  hasFullName: boolean,
  context: NameContext,
): IdEvidence {
  const all = findSpans(people, split.text, split.tokens);
  // If a full name matched, ignore any part of it that happens to be someone's login.
  const spans = hasFullName ? all.filter((span) => !isPartOfName(span, split)) : all;
  const proofs = spans.filter((span) => isConclusive(people, span, split.words, context));
  const proven = listSpanRows(proofs);

  const ownWords = new Set(proven.flatMap((row) => people.listNameWords(row)));
  const isExplained = (word: string): boolean => ownWords.has(word) || isFiller(word, context);
  const rivals = spans.filter((span) => !listSpanWords(split, span).every(isExplained));
  return { proofs, proven, rivals, candidates: [...new Set([...proven, ...listSpanRows(rivals)])] };
}

/** Whether a span is an email address or contains a student number. */
const isNumberOrAddress = (span: Span, split: SplitName): boolean =>
  span.address !== undefined || listSpanWords(split, span).some((word) => LONG_NUMBER.test(word));

/** Whether a word is a course code before the lab's name, as in `cs425_lab1`. */
const isCourseCode = (word: string, { words }: SplitName): boolean =>
  /\d/.test(word) && (words[words.indexOf(word) + 1] ?? '').startsWith('lab');

/** Judges a conclusive ID match by whether the name's remaining words agree with it. */
function judgeWithOtherWords(
  people: People,
  split: SplitName,
  { proofs, proven, candidates }: IdEvidence,
  context: NameContext,
): Match {
  const isInProof = (i: number): boolean => proofs.some(({ from, to }) => from <= i && i < to);
  const rest = split.words.filter((word, i) => !isInProof(i) && !isFiller(word, context));
  const conflicting = findConflictingRows(people, rest, proven);
  if (conflicting.length > 0) {
    const rows = [...new Set([...candidates, ...conflicting])];
    return { kind: 'ambiguous', rows, why: DISAGREEMENT };
  }

  const match = judgeRows(people, candidates);
  // Course codes can also precede logins, so only check the words next to a student number or an
  // email address.
  if (!proofs.some((span) => isNumberOrAddress(span, split))) return match;
  const adjacent = rest.filter((word) => !isCourseCode(word, split));
  return checkAdjacentWords(people, adjacent, match);
}

/** Matches a name by the roster IDs in it, or else by a student's full name. */
export function matchPlainName(people: People, name: string, context: NameContext): Match {
  const exact = listRows(people.findId(name));
  if (exact.length > 0) return judgeRows(people, exact);

  const split = splitIntoWords(name, context);
  const isGithub = people.roster.columns.github.length > 0;
  const canBeName = !context.isLoginLast || (isGithub && /\s/.test(name));
  const named = canBeName ? findByFullName(people, split) : [];
  const hasFullName = named.length > 0;
  const evidence = findIdEvidence(people, split, hasFullName, context);
  const { proven, rivals, candidates } = evidence;

  if (proven.length === 0) {
    if (hasFullName) return judgeRows(people, named, true);
    const isAmbiguous = rivals.length > 1 && candidates.length > 1;
    return { kind: isAmbiguous ? 'ambiguous' : 'unknown', rows: candidates };
  }
  const isContradicted = hasFullName && !proven.some((row) => named.includes(row));
  if (isContradicted) return { kind: 'ambiguous', rows: [...candidates, ...named] };
  if (!canBeName) return judgeRows(people, candidates);
  return judgeWithOtherWords(people, split, evidence, context);
}
