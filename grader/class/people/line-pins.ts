/**
 * The instructor's decisions file can refer to a student by roster position, such as `line 7`. This
 * module detects when a new roster has a different student on that line.
 */
import fs from 'node:fs';
import * as z from 'zod';
import { UsageError } from '../../util/usage-error.ts';
import { writeClassFile } from '../tables/class-files.ts';
import type { Decision } from './decision.ts';
import type { Roster } from '../tables/roster.ts';
import { countConflicts, Person } from '../tables/same-person.ts';

const Pins = z.record(z.string(), Person);

const isSame = (one: Person, other: Person): boolean =>
  one.name === other.name &&
  one.twin === other.twin &&
  countConflicts(one.ids, other.ids) === 0 &&
  (Object.keys(one.ids).length > 0 || countConflicts(one.others, other.others) === 0);

export const nameLinePins = (decisions: string): string =>
  `${decisions.replace(/\.\w+$/, '')}.lines.json`;

/**
 * Remembers which student was on a roster line when a decision first referred to that line. The
 * data is saved next to the decisions file.
 */
export class LinePins {
  readonly file: string;
  readonly #pins: z.infer<typeof Pins> = {};
  readonly #roster: Roster | undefined;
  readonly #people: readonly Person[];
  #hasNew = false;

  /** @throws UsageError */
  constructor(decisions: string, roster: Roster | undefined, people: readonly Person[]) {
    this.file = nameLinePins(decisions);
    [this.#roster, this.#people] = [roster, people];
    try {
      if (fs.existsSync(this.file))
        this.#pins = Pins.parse(JSON.parse(fs.readFileSync(this.file, 'utf8')));
    } catch {
      throw new UsageError(
        `${this.file} is damaged. Check the roster line numbers in ${decisions}, then delete ` +
          'the damaged file.',
      );
    }
  }

  /**
   * @param people the roster that a new decision was written for, if it isn't the current one
   * @returns an error message if a cited line now has a different student
   */
  checkRosterLine(
    { submission, students, note, location }: Decision,
    people: readonly (Person | undefined)[] = [],
  ): string | undefined {
    const places = this.#roster?.places ?? [];
    for (const [, line] of students.matchAll(/\bline (\d+)\b/gi)) {
      const row = places.indexOf(Number(line) - 1);
      const [now, key] = [this.#people[row], JSON.stringify([submission, students, note, line])];
      if (!now) continue;
      this.#hasNew ||= !this.#pins[key];
      const then = (this.#pins[key] ??= people[row] ?? now);
      if (isSame(then, now)) continue;
      const moved = places[this.#people.findIndex((one) => isSame(then, one))];
      const where = moved === undefined ? '' : ` That student is now on line ${moved + 1}.`;
      return (
        `${location} refers to line ${line} of the roster, which has since changed.${where} ` +
        'Correct the line number, or edit the note to confirm it.'
      );
    }
    return undefined;
  }

  save(): void {
    if (this.#hasNew) writeClassFile(this.file, JSON.stringify(this.#pins));
  }
}
