/** Finds the roster columns that identify students, using their headers and then their contents. */
import { isFilled } from './csv.ts';
import { splitPlainWords } from './spelling.ts';

/** Zero-based column indexes. */
export type RosterColumns = {
  /** Logins, student numbers and email addresses. */
  readonly ids: readonly number[];
  /** Columns with an unrecognized header that might contain IDs. */
  readonly possibleIds: readonly number[];
  /** Each entry forms a full name: either one column, or first and last name columns. */
  readonly names: readonly (readonly number[])[];
  /** The columns with the user IDs that Canvas and Moodle put in file names. */
  readonly Canvas: number | undefined;
  readonly Moodle: number | undefined;
  /** GitHub usernames and repository names. */
  readonly github: readonly number[];
  readonly group: number | undefined;
};

const anyOf = (words: string): RegExp => new RegExp(`^(${words.replaceAll(/,\s*/g, '|')})$`);

const FIRST_NAME = anyOf(`first, first ?name, given ?names?, forename, vorname, prenom, voornaam,
  nombre, nome, nome proprio, fornavn, fornamn, etunimi, imie, имя, 名`);
const LAST_NAME = anyOf(`last, last ?name, surname, family ?name, nachname, familienname,
  nom de famille, apellido ?s?, cognome, sobrenome, apelido, achternaam, etternavn, efternavn,
  efternamn, sukunimi, nazwisko, фамилия, 姓`);
const NAME = anyOf(`name, nom, naam, student, (full|student|display|sortable) ?name,
  vollstandiger name, nom complet, (nombre|nome) completo, volledige naam, полное имя`);
const LOGIN = new RegExp(
  String.raw`\b(id|login|user|user ?name|userid|netid|uid|account|orgdefinedid|identifi\w+|` +
    String.raw`github|e ?mail|repository name|(benutzer|anmelde)name|kennung|usuario|` +
    String.raw`utilisateur|gebruikersnaam)\b`,
);
const NUMBER = /\b(number|no|nr|\w*nummer|numero|matri[ck]\w+)\b/;
const GROUP = anyOf('group, group name, team, team name, gruppe, groupe, grupo, gruppo, groep');
/** Matches the headers of columns that don't identify the student, such as "Partner ID". */
const UNRELATED = new RegExp(
  String.raw`\b(partner|tutor|ta|teacher|instructor|advis[eo]r|marker|grader|parent|group|team|` +
    String.raw`section|course|assignment|points|pts|score|grade|phone|url|room|seat)\b`,
);
/** Matches the suffixes that platforms add to grade columns, whose titles can contain any word. */
const GRADE_SUFFIX = /(\(\d+\)|\(Real\)|\|\d+|>)\s*$/;
/** Matches Moodle's "Participant" prefix in several languages. */
const PARTICIPANT = /^(parti[cz]ip|partecip|teilnehm|deelnem|delta[gk]|uczestn|участн)/i;

const simplify = (header: string): string => splitPlainWords(header).join(' ');

/** Counts the cells that look like the header of a name or ID column. */
export const countKnownHeaders = (cells: readonly string[]): number =>
  cells
    .map(simplify)
    .filter(
      (name) =>
        [FIRST_NAME, LAST_NAME, NAME].some((known) => known.test(name)) ||
        (name.split(' ').length <= 3 && !/\d/.test(name) && LOGIN.test(name)),
    ).length;

type Column = { readonly index: number; readonly name: string; readonly cells: readonly string[] };

const mostly = ({ cells }: Column, pattern: RegExp): boolean =>
  cells.filter((cell) => pattern.test(cell)).length > cells.length / 2;

/** Whether most cells look like names: capitalized, or in a script without letter case. */
const isWords = (column: Column): boolean => mostly(column, /^[\p{Lu}\p{Lo}][^\d@]*$/u);
const hasSeveralWords = (column: Column): boolean => mostly(column, /^\p{L}[^\d@]*[ ,]\p{L}/u);
const isDistinct = ({ cells }: Column): boolean => new Set(cells).size > cells.length / 2;

/** Whether the column looks like row numbers or points, which don't identify anyone. */
const isSmallNumbers = (column: Column): boolean =>
  mostly(column, /^-?\d{1,3}([.,]\d{0,2})?$/) ||
  (column.cells.includes('1') && column.cells.every((cell) => /^\d+$/.test(cell)));

function findNames(columns: readonly Column[]): Column[][] {
  const find = (pattern: RegExp) => columns.find(({ name }) => pattern.test(name));
  const [first, last] = [find(FIRST_NAME), find(LAST_NAME)];
  const whole = columns.filter(({ name }) => NAME.test(name));
  if (first && last) return [[first, last], ...whole.map((one) => [one])];
  // A "Name" column holds last names if there is also a "First name" column, and vice versa.
  const [other] = whole;
  if (other && (first ?? last))
    return [[first ?? other, last ?? other], ...(hasSeveralWords(other) ? [[other]] : [])];
  if (other) return whole.map((one) => [one]);
  const [one, next] = columns.filter((it) => isWords(it) && !LOGIN.test(it.name));
  if (!one) return [];
  const isPair = next?.index === one.index + 1 && !hasSeveralWords(one);
  if (isPair) return [[one, next]];
  return one === last || !isDistinct(one) ? [] : [[one]];
}

/** Detects Moodle's ID column, with cells like `Participant 5201` or `Teilnehmer/in5201`. */
function isParticipants({ index, cells }: Column, width: number): boolean {
  // A majority is enough, because the instructor may have added a row, such as totals.
  const known = cells.filter((cell) => PARTICIPANT.test(cell) && /^\D+\d+$/.test(cell));
  if (known.length > cells.length / 2) return true;
  const words = new Set(cells.map((cell) => /^(\D+)\d+$/.exec(cell)?.[1]));
  const [word, other] = words;
  if (word === undefined || words.size > 1 || other) return false;
  return index === 0 && width > 6 && /^(\p{Lu}\p{Ll}{4}|\p{Lo})/u.test(word);
}

/** Classroom 50 lists GitHub accounts under `username`, so detect it by its `github_id` column. */
function findGithubColumns(ids: readonly Column[]): Column[] {
  const named = ids.filter(({ name }) => /github(?! id)|repository/.test(name));
  const isClassroom50 = named.length === 0 && ids.some(({ name }) => name === 'github id');
  return isClassroom50 ? ids.filter(({ name }) => name === 'username') : named;
}

/** @param graded the columns that are known to hold grades, whatever they look like */
export function findColumns(
  header: readonly string[],
  rows: readonly (readonly string[])[],
  graded: readonly number[] = [],
): RosterColumns {
  const all = header.map((name, index) => {
    const cells = rows.map((row) => row[index]?.trim() ?? '').filter(isFilled);
    return { index, name: simplify(name), cells };
  });
  const own = all.filter(
    ({ name, index }) =>
      !graded.includes(index) &&
      !UNRELATED.test(name) &&
      !GROUP.test(name) &&
      !GRADE_SUFFIX.test(header[index] ?? ''),
  );
  const isId = (one: Column): boolean =>
    LOGIN.test(one.name) ||
    mostly(one, /^\S+@\S+$/) ||
    (NUMBER.test(one.name) && !isSmallNumbers(one));
  const ids = own.filter(isId);
  const names = findNames(own.filter((one) => !ids.includes(one)));
  const isNamePart = (one: Column): boolean =>
    [FIRST_NAME, LAST_NAME].some((part) => part.test(one.name)) ||
    names.some((parts) => parts.length > 1 && parts.includes(one));
  const possible = own.filter(
    (one) => !ids.includes(one) && !isNamePart(one) && isDistinct(one) && !isSmallNumbers(one),
  );
  const isCanvas = all.some(({ name }) => /^(section|sis \w+ id)$/.test(name));
  const toIndexes = (some: readonly Column[]): number[] => some.map(({ index }) => index);
  return {
    ids: toIndexes(ids),
    possibleIds: toIndexes(possible),
    // In GitHub Classroom, the instructor may have put full names in the "identifier" column.
    names: [...names, ...ids.filter(hasSeveralWords).map((one) => [one])].map(toIndexes),
    Canvas: isCanvas ? all.slice(1, 3).find(({ name }) => name === 'id')?.index : undefined,
    Moodle: all.find((one) => isParticipants(one, all.length))?.index,
    github: toIndexes(findGithubColumns(ids)),
    group: all.find(({ name }) => GROUP.test(name))?.index,
  };
}
