/** Matches the names and IDs from Canvas, Moodle, Brightspace and Gradescope to the roster. */
import type { Sender, Submitter } from '../../uploads/download/platform-names.ts';
import { quote } from '../../uploads/submission/items.ts';
import {
  checkAdjacentWords,
  DISAGREEMENT,
  findConflictingRows,
  judgeRows,
  matchGroup,
  type Match,
} from './match-plain-name.ts';
import { listRows, type NameHit, type People } from '../tables/people.ts';
import { dropAccents, splitName, splitPlainWords } from '../tables/spelling.ts';

/** The rows that match a full name, split by whether its words are in the same order. */
export type NamedRows = { readonly inOrder: number[]; readonly reordered: number[] };

export function findNamedRows(people: People, name: string): NamedRows {
  const words = splitName(name);
  const plain = (some: readonly string[]): string[] => some.map(dropAccents);
  const sorted = (some: readonly string[]): string => plain(some).toSorted().join(' ');
  const hits = people
    .findName(words)
    .filter((hit) => words.length === 1 || sorted(hit.words) === sorted(words));
  const isInOrder = (hit: NameHit): boolean => plain(hit.words).join('') === plain(words).join('');
  const all = hits.filter(isInOrder);
  const withAccents = all.filter((hit) => hit.words.join(' ') === words.join(' '));
  // Use accents as a tiebreaker, but only if the submitted name has accents. If it has none, the
  // platform may have stripped them.
  const hasAccents = plain(words).join(' ') !== words.join(' ');
  const inOrder = listRows(hasAccents && withAccents.length > 0 ? withAccents : all);
  return { inOrder, reordered: listRows(hits.filter((hit) => !isInOrder(hit))) };
}

/**
 * Evidence for the platform's name order: how many names in the download match the roster only as
 * written, and how many match only after their words are reordered.
 */
export type NameOrder = { readonly inOrder: number; readonly reordered: number };

/**
 * Matches a full name to the roster. A platform writes all names in the same order, so "Li Wei"
 * matches Wei Li only if most names in the download are reversed too.
 */
function matchWholeName(people: People, name: string, order: NameOrder): Match {
  const { inOrder, reordered } = findNamedRows(people, name);
  const hasFixedOrder = /\p{Script=Latin}/u.test(name);
  if (reordered.length === 0 || (order.reordered === 0 && inOrder.length > 0))
    return judgeRows(people, inOrder, true);
  if (inOrder.length === 0 && (order.reordered > order.inOrder || !hasFixedOrder))
    return judgeRows(people, reordered, true);
  return { kind: 'ambiguous', rows: [...new Set([...inOrder, ...reordered])] };
}

/**
 * Finds the students whose login is one of the parts of a display name. A part that could be a word
 * of a name counts only if the other parts are that student's name.
 */
function findRowsByLogin(people: People, parts: readonly string[]): number[] {
  return parts.flatMap((part, i) => {
    const named = listRows(people.findName(splitName(parts.toSpliced(i, 1).join(' '))));
    const isNoName = /\d{3}|\p{L}\d|@/u.test(part);
    return listRows(people.findId(part)).filter((row) => isNoName || named.includes(row));
  });
}

/** Matches a display name, which may start with a login or group: `ada1 Ada Lovelace`. */
function matchLabel(people: People, { platform, text }: Sender, order: NameOrder): Match {
  // Canvas writes `Lovelace, Ada` as `lovelaceada`.
  if (platform === 'Canvas')
    return judgeRows(people, listRows(people.findName(splitPlainWords(text))), true);
  const whole = matchWholeName(people, text, order);
  if (whole.kind !== 'unknown') return whole;

  const parts = text.split(/[\s_]+/);
  const byLogin = findRowsByLogin(people, parts);
  if (byLogin.length === 0) return matchWholeName(people, text.split(' - ').at(-1) ?? '', order);

  const otherParts = parts.filter((part) => people.findId(part).length === 0);
  const otherWords = splitPlainWords(otherParts.join(' '));
  const conflicting = findConflictingRows(people, otherWords, byLogin);
  if (conflicting.length > 0)
    return { kind: 'ambiguous', rows: [...byLogin, ...conflicting], why: DISAGREEMENT };
  return checkAdjacentWords(people, otherWords, judgeRows(people, [...new Set(byLogin)]));
}

/**
 * Looks up the platform's user ID in the roster. The match is ambiguous if the submitter's name
 * conflicts with that roster row.
 */
function matchPlatformId(people: People, sender: Sender, label: Match): Match {
  const { platform, number = '' } = sender;
  const { Canvas } = people.roster.columns;
  const rows =
    platform === 'Moodle'
      ? people.findParticipant(number)
      : listRows(people.findId(number).filter(({ column }) => column === Canvas));
  if (rows.length === 0) {
    if (label.kind === 'unknown') return label;
    const why = `This name is on the roster, but not with the ID ${number}.`;
    return { kind: 'ambiguous', rows: label.rows, why };
  }

  if (label.kind === 'unknown') {
    const words = splitPlainWords(sender.text);
    // In an anonymous Moodle submission, the name is just the word for "participant".
    const isNamed = platform === 'Canvas' || words.length > 1;
    return checkAdjacentWords(people, isNamed ? words : [], judgeRows(people, rows));
  }
  if (label.rows.some((row) => rows.includes(row))) return judgeRows(people, rows);

  // Moodle renumbers participants for each assignment, so this may be the wrong worksheet.
  const ask = platform === 'Moodle' ? ' Is the worksheet from a different assignment?' : '';
  return { kind: 'ambiguous', rows: [...rows, ...label.rows], why: `${DISAGREEMENT}${ask}` };
}

/** Matches a Gradescope submitter. Their email, ID and name must not match different students. */
function matchSubmitter(people: People, { name, sid, email }: Submitter): Match {
  const [mailbox = ''] = email.split('@');
  const asLogin = people.findId(mailbox).filter(({ isMailbox }) => !isMailbox);
  const named = listRows(people.findName(splitName(name)));
  const byId = [people.findId(email), people.findId(sid)].map(listRows);
  const evidence = [...byId, listRows(asLogin), named].filter((rows) => rows.length > 0);
  const all = [...new Set(evidence.flat())];
  const agreed = all.filter((row) => evidence.every((rows) => rows.includes(row)));
  if (agreed.length === 0 && all.length > 0)
    return { kind: 'ambiguous', rows: all, why: DISAGREEMENT };
  // A name, or the local part of an email address, is weaker evidence than an ID.
  const hasAddress = agreed.some((row) => people.listIds(row).some((id) => id.includes('@')));
  const isProven = byId.flat().length > 0 || evidence.length > 1;
  const isNameAlone = named.length > 0 && !(hasAddress && email !== '');
  const hasNames = people.roster.columns.names.length > 0;
  if (isProven || isNameAlone || !hasNames || all.length === 0)
    return checkAdjacentWords(people, splitPlainWords(name), judgeRows(people, agreed));
  return { kind: 'ambiguous', rows: agreed, why: `${quote(email)} isn't on the roster.` };
}

function matchSubmitters(people: People, submitters: readonly Submitter[]): Match {
  const matches = submitters.map((one) => matchSubmitter(people, one));
  const rows = [...new Set(matches.flatMap((one) => one.rows))];
  const ambiguous = matches.find(({ kind }) => kind === 'ambiguous');
  if (ambiguous) return { ...ambiguous, rows };
  if (rows.length === 0) return { kind: 'unknown', rows };
  const offRoster = submitters.filter((_, i) => matches[i]?.kind === 'unknown');
  const names = offRoster.map(({ name, email }) => quote(email || name)).join(', ');
  return {
    kind: 'found',
    rows,
    ...(names && { warning: `The team also includes ${names} (not on the roster).` }),
  };
}

export function matchPlatformName(people: People, sender: Sender, order: NameOrder): Match {
  const { platform, text, number = '' } = sender;
  const { columns } = people.roster;
  if (sender.submitters) return matchSubmitters(people, sender.submitters);
  const team = platform === 'Moodle' ? matchGroup(people, text) : undefined;
  if (team) return team;
  const label = matchLabel(people, sender, order);
  if ((platform === 'Canvas' || platform === 'Moodle') && columns[platform] !== undefined)
    return matchPlatformId(people, sender, label);
  // Accept an ID match only if the name agrees too (when the roster has names). The roster may use
  // different IDs, such as the university's, which could match by coincidence.
  const numbered = number.length > 2 ? listRows(people.findId(number)) : [];
  const hasNames = columns.names.length > 0;
  const agreeing = numbered.filter((row) => !hasNames || label.rows.includes(row));
  if (agreeing.length > 0) return judgeRows(people, agreeing);
  if (label.kind !== 'unknown') return label;
  // The name may be a login. Some sites display logins, and a student-chosen file name such as
  // `ada_4711_2_lab3` can match Canvas's format by accident.
  const byLogin = listRows(people.findId(text));
  return byLogin.length > 0
    ? judgeRows(people, byLogin, true)
    : { kind: 'unknown', rows: numbered };
}
