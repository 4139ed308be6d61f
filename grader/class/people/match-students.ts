/** Matches submissions to students. Ambiguous cases are left for the instructor to decide. */
import type { Sender } from '../../uploads/download/platform-names.ts';
import { acceptTitles } from './accept-titles.ts';
import {
  checkAdjacentWords,
  DISAGREEMENT,
  judgeRows,
  matchGroup,
  matchPlainName,
  type Match,
} from './match-plain-name.ts';
import { findNamedRows, matchPlatformName, type NameOrder } from './match-platform-name.ts';
import { addTo, listRows, People } from '../tables/people.ts';
import { splitName, splitPlainWords } from '../tables/spelling.ts';
import type { Attempt } from '../download/attempt.ts';
import type { Roster } from '../tables/roster.ts';

/** The fields of an attempt that can identify its author. */
export type AuthorDetails = Pick<Attempt, 'sender' | 'uploads' | 'folder' | 'name'>;

const hasChosenName = ({ platform }: Sender): boolean => !platform || platform === 'Blackboard';

/**
 * Finds the words that don't identify anyone, such as the assignment's title. These start every
 * file name or appear in nearly all, and match no student. The title in the name of a GitHub
 * Classroom folder is always included.
 */
function findSharedWords(people: People, attempts: readonly AuthorDetails[]): Set<string> {
  const chosen = attempts.filter(({ sender }) => hasChosenName(sender));
  const names = [...new Set(chosen.map(({ sender }) => sender.text))].map(splitPlainWords);
  const counts = new Map<string, number>();
  for (const word of names.flatMap((words) => [...new Set(words)]))
    counts.set(word, (counts.get(word) ?? 0) + 1);
  const usual = [...counts].filter(([, count]) => count >= Math.max(4, 0.8 * names.length));
  const [first = [], second] = names;
  const end = first.findIndex((word, i) => names.some((words) => words[i] !== word));
  // GitHub Classroom clones into a folder that is named after the assignment.
  const titles = [...new Set(chosen.map(({ folder }) => /^(.+)-submissions/.exec(folder)?.[1]))];
  const words = [
    ...usual.map(([word]) => word),
    ...(second ? first.slice(0, Math.max(0, end)) : []),
  ].filter((word) => people.findId(word).length + people.findWord(word).length === 0);
  return new Set([...words, ...titles.flatMap((title) => splitPlainWords(title ?? ''))]);
}

/** Matches a team's repository, which is named after the team instead of a login. */
function matchTeamRepository(
  people: People,
  name: string,
  shared: ReadonlySet<string>,
): Match | undefined {
  const { header } = people.roster;
  const members = people.findId(name).filter((hit) => /repository/.test(header[hit.column] ?? ''));
  if (members.length > 0) return { kind: 'found', rows: listRows(members) };
  const words = splitPlainWords(name);
  const rests = words.map((_, i) => words.slice(i).join(' '));
  const isTitle = (word: string): boolean => shared.has(word) || /^lab\d*$|^\d+$/.test(word);
  const teams = rests.map((rest, i) =>
    words.slice(0, i).every(isTitle) ? matchGroup(people, rest, true) : undefined,
  );
  return teams.find(Boolean);
}

/** Matches a team name in `Otters.zip` or `Otters_lab3.zip`, but not a number or single letter. */
function matchTeamName(people: People, name: string): Match | undefined {
  const bare = name.replace(/^lab ?\d[a-e]?[-_ ]+|[-_ ]+lab ?\d[a-e]?$/i, '');
  return /\p{L}/u.test(bare) && bare.length > 1 ? matchGroup(people, bare) : undefined;
}

/** If more than this many students share a name, don't suggest them as candidates. */
const MAX_HINTS = 3;

function findHints(people: People, { sender }: AuthorDetails): number[] {
  const lists = splitPlainWords(sender.text).map((word) => people.findWord(word));
  const [rarest = []] = lists
    .filter((rows) => rows.length > 0)
    .toSorted((a, b) => a.length - b.length);
  return rarest.length <= MAX_HINTS ? [...new Set(rarest)] : [];
}

function compareReceipt(people: People, { fullName }: Sender, match: Match): Match {
  if (!fullName || match.kind !== 'found') return match;
  const named = listRows(people.findName(splitName(fullName)));
  if (named.length === 0) return checkAdjacentWords(people, splitPlainWords(fullName), match);
  if (named.some((row) => match.rows.includes(row))) return match;
  return { kind: 'ambiguous', rows: [...match.rows, ...named], why: DISAGREEMENT };
}

/** Counts the platform's display names that match the roster only as written, or only reordered. */
function findNameOrder(people: People, attempts: readonly AuthorDetails[]): NameOrder {
  const labels = new Set(
    attempts.flatMap(({ sender }) => (hasChosenName(sender) ? [] : sender.text)),
  );
  const order = { inOrder: 0, reordered: 0 };
  for (const label of labels) {
    const { inOrder, reordered } = findNamedRows(people, label);
    if (inOrder.length > 0 && reordered.length === 0) order.inOrder++;
    if (inOrder.length === 0 && reordered.length > 0) order.reordered++;
  }
  return order;
}

/** Matches a free-form name to a student or a team. It's ambiguous if the two disagree. */
function matchChosenName(
  people: People,
  { text, platform }: Sender,
  shared: ReadonlySet<string>,
): Match {
  const isGithub = people.roster.columns.github.length > 0;
  const isLoginLast = isGithub || platform !== undefined;
  const student = matchPlainName(people, text, { shared, isLoginLast });
  const team = isGithub ? matchTeamRepository(people, text, shared) : matchTeamName(people, text);
  if (!team) return student;
  if (student.kind !== 'found') return team;
  const isOnTeam = student.rows.every((row) => team.rows.includes(row));
  if (!isOnTeam) return { kind: 'ambiguous', rows: [...student.rows, ...team.rows] };
  return isGithub ? team : student;
}

/** Finds the students whom the names of the uploaded files identify. */
function findRowsInUploads(
  people: People,
  uploads: readonly string[],
  shared: ReadonlySet<string>,
): number[] {
  const rows = uploads
    .map((upload) => matchPlainName(people, upload, { shared, isLoginLast: false }))
    .flatMap((match) => (match.kind === 'found' ? match.rows : []));
  return [...new Set(rows)];
}

/** Matches an attempt by its sender, then its folder's number, then the names of its files. */
function matchAttempt(
  people: People,
  attempt: AuthorDetails,
  shared: ReadonlySet<string>,
  order: NameOrder,
): Match {
  const { sender, name, uploads } = attempt;
  const bySender = hasChosenName(sender)
    ? compareReceipt(people, sender, matchChosenName(people, sender, shared))
    : matchPlatformName(people, sender, order);
  if (bySender.kind !== 'unknown') return bySender;

  // A roster exported from Gradescope lists each submission's folder number.
  if (sender.submitters) {
    const byFolder = matchChosenName(people, { key: name, text: name }, shared);
    if (byFolder.kind === 'found') return byFolder;
  }

  // Students choose their own file names, so trust them only if the roster has nothing better.
  const inUploads = findRowsInUploads(people, uploads, shared);
  const { names, Canvas, Moodle } = people.roster.columns;
  const isOnlyEvidence =
    !hasChosenName(sender) && names.length === 0 && (Canvas ?? Moodle) === undefined;
  if (isOnlyEvidence && inUploads.length > 0) return judgeRows(people, inUploads, true);

  const hints = [bySender.rows, inUploads, findHints(people, attempt)];
  return { kind: 'unknown', rows: hints.find((rows) => rows.length > 0) ?? [] };
}

function matchAll(people: People, attempts: readonly AuthorDetails[]): Match[] {
  const shared = findSharedWords(people, attempts);
  const order = findNameOrder(people, attempts);
  const matches = attempts.map((attempt) => matchAttempt(people, attempt, shared, order));
  const senders = attempts.map(({ sender }) => sender);
  return acceptTitles(people, senders, matches);
}

/** Marks a name-based match as ambiguous if two platform accounts matched the same roster row. */
function separateUsers(attempts: readonly AuthorDetails[], matches: readonly Match[]): Match[] {
  const senders = new Map<number, Sender[]>();
  for (const [i, { sender }] of attempts.entries())
    if (matches[i]?.kind === 'found' && sender.number !== undefined)
      for (const row of matches[i].rows) addTo(senders, row, sender);
  return matches.map((match, i) => {
    const { platform, number } = attempts[i]?.sender ?? {};
    if (number === undefined) return match;
    const findRival = (row: number): Sender | undefined =>
      senders.get(row)?.find((one) => one.platform === platform && one.number !== number);
    if (match.kind === 'unknown')
      return { ...match, rows: match.rows.filter((row) => !findRival(row)) };
    const rival =
      match.kind === 'found' && match.isByName && match.rows.map(findRival).find(Boolean);
    if (!rival) return match;
    const why = `A different ${platform} user, "${rival.key}", matches the same roster row.`;
    return { kind: 'ambiguous', rows: match.rows, why };
  });
}

const countFound = (matches: readonly Match[]): number =>
  matches.filter(({ kind }) => kind === 'found').length;

/** For each column with an unrecognized header, counts the attempts that mention an ID in it. */
function countVotes(roster: Roster, attempts: readonly AuthorDetails[]): Map<number, number> {
  const people = new People(roster, roster.columns.possibleIds);
  const votes = new Map<number, number>();
  for (const { sender, uploads } of attempts) {
    const sids = (sender.submitters ?? []).map(({ sid }) => sid);
    const texts = [sender.text, sender.number ?? '', ...uploads, ...sids];
    const hits = [...texts, ...texts.flatMap(splitPlainWords)].flatMap((id) => people.findId(id));
    for (const column of new Set(hits.map((hit) => hit.column)))
      votes.set(column, (votes.get(column) ?? 0) + 1);
  }
  return votes;
}

/**
 * Indexes the roster. An unrecognized column is used for IDs only if that matches more submissions,
 * or if there is no known ID column.
 */
function choosePeople(roster: Roster, attempts: readonly AuthorDetails[]): People {
  const { ids, possibleIds } = roster.columns;
  const known = new People(roster, ids);
  const votes = countVotes(roster, attempts);
  const ranked = [...votes].toSorted((a, b) => b[1] - a[1]).map(([column]) => column);
  const best = ranked[0] ?? possibleIds[0];
  if (best === undefined) return known;

  const extended = new People(roster, [...ids, best]);
  const found = countFound(matchAll(known, attempts));
  const isBetter =
    (votes.get(best) ?? 0) > found && countFound(matchAll(extended, attempts)) > found;
  return ids.length === 0 || isBetter ? extended : known;
}

/** Returns the roster index and one match per attempt, in the same order. */
export function matchStudents(
  roster: Roster,
  attempts: readonly AuthorDetails[],
): { people: People; matches: Match[] } {
  const people = choosePeople(roster, attempts);
  return { people, matches: separateUsers(attempts, matchAll(people, attempts)) };
}

/** Returns an approximate name-to-row lookup, for use before the whole download has been read. */
export function createRowFinder(roster: Roster): (name: string) => number | undefined {
  const people = new People(roster, [...roster.columns.ids, ...roster.columns.possibleIds]);
  const context = { shared: new Set<string>(), isLoginLast: false };
  return (name) => matchPlainName(people, name, context).rows[0];
}
