/** Assigns each attempt (upload) to students, using the instructor's decisions and the roster. */
import path from 'node:path';
import { UsageError } from '../../util/usage-error.ts';
import { matchStudents } from './match-students.ts';
import type { Attempt } from '../download/attempt.ts';
import { warnAboutRoundedIds, type Roster } from '../tables/roster.ts';
import { quote } from '../../uploads/submission/items.ts';
import { isOnlyInLedger, listEntries, nameVersion } from '../download/merge-attempts.ts';
import {
  findDecidedStudents,
  findNamedStudents,
  listDecidedNames,
  type Decisions,
  type FindDropped,
} from './decisions.ts';
import type { Decision } from './decision.ts';
import { createTeamFinder, findGroupLabel, type StudentKey } from './teams.ts';
import type { Match } from './match-plain-name.ts';
import { addTo, listRows, type People } from '../tables/people.ts';
import { countKnownHeaders } from '../tables/roster-columns.ts';
import { normalizeId } from '../tables/spelling.ts';

/** A student in the grade table, with their attempts. */
export type Owner = {
  /** The roster row index. Undefined for a submitter who isn't on the roster. */
  readonly row: number | undefined;
  readonly studentKey: StudentKey;
  /** The student's login or another ID. Falls back to their name or the submission's name. */
  readonly id: string;
  /** A display name, such as "Ada Lovelace (ada)". */
  readonly label: string;
  readonly attempts: readonly Attempt[];
  /** Notes about unmatched submissions that may belong to this student. */
  readonly remarks: readonly string[];
  /** Warnings for the instructor about the student's team. */
  readonly warnings: readonly string[];
};

/** An attempt that couldn't be matched to the roster. Ambiguous attempts aren't graded. */
export type MatchProblem = {
  readonly attempt: Attempt;
  readonly kind: 'ambiguous' | 'unknown';
  readonly text: string;
};

export type Owners = {
  readonly owners: readonly Owner[];
  readonly matchProblems: readonly MatchProblem[];
  readonly people: People | undefined;
  /** The roster rows that each attempt matched, excluding attempts assigned by the instructor. */
  readonly matched: ReadonlyMap<Attempt, readonly number[]>;
  /** The attempts that the decisions file refers to by file name. */
  readonly chosen: ReadonlySet<Attempt>;
  /** The attempts that were matched by ID even though their names contain unrecognized words. */
  readonly unchecked: readonly Attempt[];
};

/** What earlier runs recorded about students and their attempts. */
export type MatchHistory = {
  readonly findPreviousOwners: (attempt: Attempt) => readonly Pick<Owner, 'studentKey' | 'label'>[];
  readonly findDropped: FindDropped;
  /** Returns an error if the decision cites a roster line that now has a different student. */
  readonly checkRosterLine: (decision: Decision) => string | undefined;
};

export const NO_HISTORY: MatchHistory = {
  findPreviousOwners: () => [],
  findDropped: () => [],
  checkRosterLine: () => undefined,
};

/**
 * Lists the file names by which a decision can refer to an attempt. Including the download's name
 * distinguishes `late/ada.zip` from an earlier `ada.zip`.
 */
const listOwnNames = (attempt: Attempt): string[] => [
  ...listEntries(attempt).map(({ digest }) => nameVersion(attempt, digest)),
  ...listEntries(attempt).flatMap(({ downloadPath }) =>
    attempt.paths.map((one) => `${path.posix.basename(downloadPath)}/${one}`),
  ),
  ...attempt.paths,
  ...attempt.paths.map((one) => path.posix.basename(one)),
];

export const listNames = (attempt: Attempt): string[] => [
  ...listOwnNames(attempt),
  attempt.name,
  attempt.sender.key,
];

/** An attempt and its owners. If matching failed, `question` has the candidates. */
type AssignedAttempt = {
  readonly attempt: Attempt;
  readonly keys: readonly StudentKey[];
  readonly question?: Match;
  /** The instructor assigned the students explicitly, so no teammates are added. */
  readonly isDecided?: boolean;
  readonly warning?: string | undefined;
};

const onRoster = (keys: readonly StudentKey[]): number[] =>
  keys.filter((one) => typeof one === 'number');

const markAmbiguous = (
  attempt: Attempt,
  keys: readonly StudentKey[],
  why: string,
): AssignedAttempt => ({
  attempt,
  keys: [],
  question: { kind: 'ambiguous', rows: [...new Set(onRoster(keys))], why },
});

const MAX_CANDIDATES = 6;

function describeQuestion(people: People | undefined, match: Match): string {
  const names = match.rows.slice(0, MAX_CANDIDATES).map((row) => people?.describe(row));
  const candidates = names.join(' or ') + (match.rows.length > names.length ? ' or others' : '');
  if (match.kind !== 'ambiguous')
    return `Not on the roster.${names.length > 0 ? ` Does it belong to ${candidates}?` : ''}`;
  const count = names.length === 2 ? 'two' : 'several';
  const why = match.why ?? (names.length > 1 ? `The name matches ${count} students.` : '');
  const ask = names.length > 0 ? `Does it belong to ${candidates}?` : '';
  return ['No grade, because the student is ambiguous.', why, ask].filter(Boolean).join(' ');
}

/** Rejects a roster that has no header row or matches no submission. @throws UsageError */
function assertRosterFits(
  roster: Roster,
  attempts: readonly Attempt[],
  assigned: readonly AssignedAttempt[],
) {
  const { file, header } = roster;
  const columns = header.map(quote).join(', ');
  const senders = new Set(attempts.map(({ sender }) => normalizeId(sender.text)));
  const isStudent = (cell: string): boolean => senders.has(normalizeId(cell)) || /\w@\w/.test(cell);
  if (countKnownHeaders(header) === 0 && header.some(isStudent))
    throw new UsageError(`${file} needs a header row. Its first line is ${columns}.`);
  if (assigned.some(({ keys, question }) => onRoster(question?.rows ?? keys).length > 0)) return;
  const [
    why = `Its columns are ${columns}. They must include the login, ID or full name used in ` +
      `submission names such as ${quote(attempts[0]?.name ?? '')}.`,
  ] = warnAboutRoundedIds(roster);
  throw new UsageError(`No submission matches a student in ${file}. ${why}`);
}

type Sources = {
  readonly people: People | undefined;
  readonly decisions: Decisions;
  readonly history: MatchHistory;
};

/** Applies a roster match. A new roster must never move an attempt to a different student. */
function assignByRoster(
  attempt: Attempt,
  match: Match | undefined,
  history: MatchHistory,
): AssignedAttempt {
  const earlier = history.findPreviousOwners(attempt);
  const keys = earlier.map(({ studentKey }) => studentKey);
  if (keys.length > 0 && (isOnlyInLedger(attempt) || !match || match.kind === 'unknown'))
    return { attempt, keys };
  if (!match) {
    const members = attempt.sender.submitters?.map((one) => one.email || one.sid || one.name);
    return { attempt, keys: members ?? [attempt.sender.key] };
  }
  if (match.kind !== 'found')
    return {
      attempt,
      keys: match.kind === 'unknown' ? [attempt.sender.key] : [],
      question: match,
    };
  if (keys.length === 0 || match.rows.some((row) => keys.includes(row)))
    return { attempt, keys: match.rows, warning: match.warning };
  const names = earlier.map(({ label }) => label).join(' + ');
  return markAmbiguous(
    attempt,
    [...match.rows, ...keys],
    `An earlier roster matched it to ${names}.`,
  );
}

/**
 * Applies the instructor's decision for this attempt, if there is one. A decision can refer to the
 * submission's name, or to the student who uploaded it for a team.
 */
function applyDecision(
  assigned: AssignedAttempt,
  { people, decisions, history }: Sources,
): AssignedAttempt {
  const { attempt, keys, question } = assigned;
  const ids = keys.flatMap((one) => (typeof one === 'string' ? one : (people?.listIds(one) ?? [])));
  const decision = decisions.find([...listNames(attempt), ...ids]);
  if (!decision) return assigned;
  if (!people) return { attempt, keys: listDecidedNames(decision), isDecided: true };
  const moved = history.checkRosterLine(decision);
  if (moved) return markAmbiguous(attempt, question?.rows ?? keys, moved);
  return {
    attempt,
    keys: findDecidedStudents(people, decision, history.findDropped),
    isDecided: true,
  };
}

/**
 * Returns the students in a decision, or undefined unless each name matches exactly one student.
 * @throws UsageError instead, if the row names no submission
 */
function findMembers(line: Decision, { people, history }: Sources): StudentKey[] | undefined {
  if (!people) return listDecidedNames(line);
  if (line.submission === '') return findDecidedStudents(people, line, history.findDropped);
  return findNamedStudents(people, line.students, history.findDropped);
}

/** Returns the team that a decision declares, if it declares one. @throws UsageError */
function findDeclaredTeam(line: Decision, sources: Sources): StudentKey[] | undefined {
  const { people, history } = sources;
  const { submission } = line;
  const members = findMembers(line, sources);
  const named: StudentKey[] = people
    ? [...listRows(people.findId(submission)), ...history.findDropped(submission)]
    : [submission];
  if (!members || members.length < 2) return undefined;
  if (submission !== '' && !named.some((key) => members.includes(key))) return undefined;

  const moved = history.checkRosterLine(line);
  if (moved && submission === '') throw new UsageError(moved);
  return moved ? undefined : members;
}

/** Lists the teams declared by rows whose "submission" cell is empty or names a team member. */
function listDeclaredTeams(sources: Sources): Map<Decision, StudentKey[]> {
  const teams = new Map<Decision, StudentKey[]>();
  for (const line of sources.decisions.lines) {
    const members = findDeclaredTeam(line, sources);
    if (members) teams.set(line, members);
  }
  return teams;
}

/** Lists the members of each platform group: its uploaders, and the roster's group if they fit. */
function listPlatformGroups(
  known: readonly AssignedAttempt[],
  people: People | undefined,
): StudentKey[][] {
  const groups = new Map<string, StudentKey[]>();
  for (const { attempt, keys, isDecided } of known) {
    const label = isDecided ? undefined : findGroupLabel(attempt);
    if (label === undefined) continue;
    const listed = people?.findExactGroup(label) ?? [];
    const members = listed.some((row) => keys.includes(row)) ? [...keys, ...listed] : keys;
    for (const member of members) addTo(groups, `${attempt.sender.number} ${label}`, member);
  }
  return [...groups.values()];
}

/** Marks a team's decision as used if it names no submission, or if a member has uploaded. */
function markTeamsUsed(
  declared: ReadonlyMap<Decision, readonly StudentKey[]>,
  known: readonly AssignedAttempt[],
  decisions: Decisions,
): void {
  const uploaders = new Set(known.flatMap(({ keys }) => keys));
  for (const [line, members] of declared)
    if (line.submission === '' || members.some((member) => uploaders.has(member)))
      decisions.markUsed(line);
}

const describeUnlistedGroup = (label: string): string =>
  `${quote(label)} is a group, but only the members who uploaded are ` +
  'known. List all its members in the decisions file.';

/** Credits each member's uploads to the whole team. */
function shareInTeams(all: readonly AssignedAttempt[], sources: Sources): AssignedAttempt[] {
  const { people, decisions } = sources;
  const known = all.filter(({ question }) => !question);
  const groups = listPlatformGroups(known, people);
  const declared = listDeclaredTeams(sources);
  markTeamsUsed(declared, known, decisions);

  const namedTeams = [...declared.values(), ...known.map(({ keys }) => keys)].filter(
    (members) => members.length > 1,
  );
  const findNamedTeams = createTeamFinder(namedTeams);
  const findTeams = createTeamFinder([...namedTeams, ...groups]);

  return all.map((assigned) => {
    const { attempt, keys } = assigned;
    if (assigned.question || assigned.isDecided) return assigned;
    const [team = keys, other] = findTeams(keys);
    if (other) return markAmbiguous(attempt, [...team, ...other], 'The submitter is on two teams.');

    const shared = { ...assigned, keys: team };
    const label = findGroupLabel(attempt);
    if (label === undefined) return shared;
    const isOnRoster = people !== undefined && people.findExactGroup(label).length > 0;
    if (isOnRoster || findNamedTeams(team).length > 0) return shared;
    return { ...shared, warning: describeUnlistedGroup(label) };
  });
}

function createOwner(
  studentKey: StudentKey,
  own: readonly AssignedAttempt[],
  asked: readonly MatchProblem[],
  people?: People,
): Owner {
  const attempts = own.map(({ attempt }) => attempt);
  const warnings = own.flatMap(({ warning }) => warning ?? []);
  if (typeof studentKey === 'string') {
    const [name = studentKey, other] = new Set(attempts.map((one) => one.name));
    const [first] = attempts;
    const isAlone =
      other === undefined && studentKey === first?.sender.key && !first.sender.submitters;
    const id = isAlone ? name : studentKey;
    return {
      row: undefined,
      studentKey,
      id,
      label: id,
      attempts,
      remarks: asked.slice(0, 1).map(({ text }) => text),
      warnings,
    };
  }
  const remarks = asked
    .filter(({ kind }) => kind === 'ambiguous' || attempts.length === 0)
    .map(({ attempt, text }) => `${quote(attempt.name)}: ${text}`);
  const label = people?.describe(studentKey) ?? '';
  return {
    row: studentKey,
    studentKey,
    id: people?.listIds(studentKey)[0] ?? label,
    label,
    attempts,
    remarks,
    warnings,
  };
}

/**
 * Accepts a Canvas match despite its unrecognized words if the student is on a declared team. For a
 * group submission, Canvas combines the group's name with one member's user ID.
 */
function acceptGroupName(
  { sender }: Attempt,
  match: Match | undefined,
  teamMembers: ReadonlySet<StudentKey>,
): Match | undefined {
  if (sender.platform !== 'Canvas' || !match?.foreign) return match;
  const isOnTeam = match.rows.every((row) => teamMembers.has(row));
  return isOnTeam ? { kind: 'found', rows: match.rows } : match;
}

/** The assigned attempts and the match problems, indexed by the students whom they concern. */
type StudentIndex = {
  readonly owned: ReadonlyMap<StudentKey, readonly AssignedAttempt[]>;
  readonly asked: ReadonlyMap<StudentKey, readonly MatchProblem[]>;
  readonly matchProblems: readonly MatchProblem[];
};

function indexByStudent(all: readonly AssignedAttempt[], people: People | undefined): StudentIndex {
  const owned = new Map<StudentKey, AssignedAttempt[]>();
  const asked = new Map<StudentKey, MatchProblem[]>();
  const matchProblems: MatchProblem[] = [];
  for (const assigned of all) {
    const { attempt, keys, question } = assigned;
    for (const studentKey of keys) addTo(owned, studentKey, assigned);
    if (!question || question.kind === 'found') continue;
    const problem = { attempt, kind: question.kind, text: describeQuestion(people, question) };
    matchProblems.push(problem);
    for (const studentKey of [...question.rows, ...keys]) addTo(asked, studentKey, problem);
  }
  return { owned, asked, matchProblems };
}

/** Lists the roster's rows in order, followed by the submitters who aren't on it, sorted by ID. */
function listOwners(
  { owned, asked }: StudentIndex,
  roster: Roster | undefined,
  people: People | undefined,
): Owner[] {
  const create = (studentKey: StudentKey): Owner =>
    createOwner(studentKey, owned.get(studentKey) ?? [], asked.get(studentKey) ?? [], people);
  const rows = [...(roster?.rows.keys() ?? [])];
  const offRoster = [...owned.keys()].filter((key) => typeof key === 'string').map(create);
  return [...rows.map(create), ...offRoster.toSorted((a, b) => (a.id < b.id ? -1 : 1))];
}

/** Assigns attempts by the roster, then by decisions, then by team. @throws UsageError */
export function findOwners(
  roster: Roster | undefined,
  attempts: readonly Attempt[],
  decisions: Decisions,
  history = NO_HISTORY,
): Owners {
  const { people, matches = [] } = roster ? matchStudents(roster, attempts) : {};
  if (people) decisions.assertWholeTeams(people);
  const sources = { people, decisions, history };
  const teamMembers = new Set([...listDeclaredTeams(sources).values()].flat());

  // Each of these arrays has one element per attempt, in the same order.
  const accepted = attempts.map((attempt, i) => acceptGroupName(attempt, matches[i], teamMembers));
  const byRoster = attempts.map((attempt, i) => assignByRoster(attempt, accepted[i], history));
  const byDecision = byRoster.map((assignment) => applyDecision(assignment, sources));
  const assigned = shareInTeams(byDecision, sources);
  if (roster) assertRosterFits(roster, attempts, [...byRoster, ...assigned]);

  const index = indexByStudent(assigned, people);
  const undecided = byRoster.filter((_, i) => !assigned[i]?.isDecided);
  return {
    owners: listOwners(index, roster, people),
    matchProblems: index.matchProblems,
    people,
    matched: new Map(undecided.map(({ attempt, keys }) => [attempt, onRoster(keys)])),
    chosen: new Set(attempts.filter((attempt) => decisions.find(listOwnNames(attempt)))),
    unchecked: assigned.flatMap(({ attempt, question, isDecided }, i) =>
      accepted[i]?.foreign && !question && !isDecided && !isOnlyInLedger(attempt) ? attempt : [],
    ),
  };
}
