/** Parses the rows of the decisions file that set a deadline, submission time or score. */
import { UsageError } from '../../util/usage-error.ts';
import { parseDeadline, parseMoment, type Moment } from '../../uploads/download/parse-time.ts';
import { quote } from '../../uploads/submission/items.ts';
import type { Decision } from './decision.ts';

export type Override = Decision & {
  /** The target column, in lowercase without spaces. May be empty if there is only one. */
  readonly lab: string;
  readonly rawLab: string;
  readonly due?: Moment;
  readonly handedIn?: Moment;
  readonly points?: { readonly amount: number; readonly isTotal: boolean };
};

export const simplifyColumn = (name: string): string => name.toLowerCase().replaceAll(/\s/g, '');

/**
 * Matches a score adjustment such as `+5`, `-5` or `to 68`. Setting a score requires the word "to",
 * because spreadsheets save `+5` as `5` and `=68` as `68`.
 */
const POINTS = /^(?:(to) ?|([+-]) ?)?(\d+(?:[.,]\d\d?)?)$/i;

/** Matches the notes that the command itself adds to the decisions file. */
const OWN_NOTE = /^(Not on the roster\.|No grade, because)/;

export type OverrideCells = Readonly<Record<'lab' | 'due' | 'points' | 'handed in', string>>;

/** @returns undefined if the row only assigns students @throws UsageError */
export function parseOverride(line: Decision, cells: OverrideCells): Override | undefined {
  const { lab, due, points, 'handed in': handedIn } = cells;
  const fail = (what: string): never => {
    throw new UsageError(`${line.location}: ${what}`);
  };
  if (due + points + handedIn === '')
    return lab === ''
      ? undefined
      : fail(`the row has the lab ${quote(lab)}, but no deadline, submission time or points.`);
  const students = line.students || line.submission;
  if (students === '' || students === '-') fail('the row has no student.');
  const readTime = (text: string, parse: typeof parseMoment): Moment =>
    parse(text) ??
    fail(
      `${quote(text)} is invalid or ambiguous. Use a time such as 2026-03-09 23:59. If your ` +
        'spreadsheet program reformats dates, save the file as xlsx and pass it to --decisions.',
    );
  const [, to, sign = '', amount] =
    POINTS.exec(points.normalize('NFKC').replace(/^[−–]/, '-')) ?? [];
  if (points !== '' && amount === undefined)
    fail(`${quote(points)} is not a score adjustment such as +5, -2.5 or "to 68".`);
  if (points !== '' && (line.note === '' || OWN_NOTE.test(line.note)))
    fail('a score adjustment needs a reason under "note", which the student will see.');
  return {
    ...line,
    students,
    lab: simplifyColumn(lab),
    rawLab: lab,
    ...(due && { due: readTime(due, parseDeadline) }),
    ...(handedIn && { handedIn: readTime(handedIn, parseMoment) }),
    ...(amount && {
      points: { amount: Number(sign + amount.replace(',', '.')), isTotal: Boolean(to) },
    }),
  };
}
