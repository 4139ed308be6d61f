/** A simulated student, who writes the worked answers and runs the commands that we print. */
/* oxlint-disable vitest/no-standalone-expect -- tests call these methods */
import { expect, onTestFailed } from 'vitest';
import { buildProgramAfter } from '../../../../programs/answers/answers.ts';
import { hasFailed } from '../../../../engine/parent/score/part-state.ts';
import type { GradeReport } from '../../../../practice/saved/grade-reports.ts';
import type { Lab, Part } from '../../../../kit/manifest.ts';
import { editSources } from '../../../../tools/edit-source.ts';
import type { Folder } from '../update/folders.ts';
import { runAsStudent } from './workspace.ts';

/** An edit that makes `step` fail within two seeds. It must apply until the end of the part. */
export type Mistake = {
  readonly step: string;
  readonly from: string | RegExp;
  readonly to: string;
};

export type Habits = {
  /** Steps that are written along with the one before. The student then grades their part. */
  readonly early?: readonly string[];
  /** The mistake that is made while writing each step. It's undone by hand once it's reported. */
  readonly mistakes?: Readonly<Record<string, Mistake>>;
  readonly deletesTodos?: boolean;
  readonly skipsSecondLook?: boolean;
};

const NEXT_COMMAND =
  /(?:To (?:grade|finish|check them)[\w ]*|regrading|last edit): npm run grade ([\w+]+)/;
const unwrap = (text: string): string => text.replaceAll(/\s+/g, ' ');
const findNextTarget = (out: string): string | undefined => NEXT_COMMAND.exec(out)?.[1];

export class Student {
  readonly #lab: Lab;
  readonly #folder: Folder;
  readonly #habits: Habits;
  readonly #steps: readonly string[];
  #transcript = '';
  /** The last step that has been written. */
  #written = '';
  /** The mistakes that are in the code now. */
  #mistakes: Mistake[] = [];

  constructor(lab: Lab, folder: Folder, habits: Habits = {}) {
    this.#lab = lab;
    this.#folder = folder;
    this.#habits = habits;
    this.#steps = lab.parts.flatMap(({ steps }) => steps.map(({ id }) => id));
    onTestFailed(() => console.log(habits, this.#transcript));
  }

  /** Works until the lab is complete, or until the next command is past these parts. */
  async finish(parts: readonly Part[]): Promise<string> {
    let target = findNextTarget(await this.#run(`grade ${this.#lab.id}`));
    for (let turn = 0; target !== undefined; turn++) {
      expect(turn, 'the commands go in circles').toBeLessThan(4 * this.#steps.length);
      // A sum of parts, such as lab1a+lab1b, ends with the part that the student is in.
      const names = target.split('+').map((one) => one.slice(this.#lab.id.length).toUpperCase());
      const name = names.at(-1);
      const isCovered = ({ step }) => names.some((one) => one === '' || one[0] === step[0]);
      const leftBehind = this.#mistakes.filter((mistake) => !isCovered(mistake));
      expect(leftBehind, `${target} leaves a broken part behind`).toEqual([]);
      if (name !== '' && !parts.some(({ id }) => name.startsWith(id))) break;
      const isNew = this.#steps.includes(name) && name > this.#written;
      if (isNew) this.#write(name);
      target = await this.#grade(isNew && this.#written > name ? target.slice(0, -1) : target);
    }
    for (const part of parts) this.#expectEnding(part);
    const points = parts.reduce((sum, part) => sum + part.points, 0);
    expect(await this.#run('progress')).toContain(`${this.#lab.title} ${points}/100`);
    return this.#transcript;
  }

  async #run(command: string): Promise<string> {
    const out = await runAsStudent(this.#folder, command, !this.#habits.skipsSecondLook);
    this.#transcript += `\n$ npm run ${command}\n${out}`;
    return unwrap(out);
  }

  #write(step: string): void {
    const { early = [], mistakes = {} } = this.#habits;
    const next = this.#steps[this.#steps.indexOf(step) + 1] ?? '';
    this.#written = step;
    if (mistakes[step] && !this.#mistakes.includes(mistakes[step]))
      this.#mistakes.push(mistakes[step]);
    if (early.includes(next)) this.#write(next);
    else this.#save();
  }

  #save(): void {
    let files = Object.fromEntries(buildProgramAfter(this.#lab, this.#written));
    for (const { from, to } of this.#mistakes) files = editSources(files, from, to);
    // The answers delete the TODOs of finished steps, so put those back to keep them.
    const finished = this.#steps.filter((step) => step <= this.#written);
    const todos = finished.map((step) => `// TODO ${step}\n`).join('');
    const { deletesTodos } = this.#habits;
    for (const [name, text] of Object.entries(files)) {
      const untidy = deletesTodos ? text.replaceAll(/\/\/ TODO.*/g, '') : text + todos;
      this.#folder.write({
        [`labs/${this.#lab.folder}/${name}`]: deletesTodos === undefined ? text : untidy,
      });
    }
  }

  /** Grades a target, checks the report against the saved results, and returns the next target. */
  async #grade(target: string): Promise<string | undefined> {
    const out = await this.#run(`grade ${target}`);
    const report = JSON.parse(this.#folder.read(`.grades/${this.#lab.id}.json`)) as GradeReport;
    const failed = report.scenarios.filter(hasFailed);
    const bugs = failed.filter(({ steps }) => steps[0] <= this.#written);
    if (bugs.length > 0)
      expect(out, 'a bug goes unmentioned').toMatch(new RegExp(bugs.map(({ id }) => id).join('|')));
    const unnamed = failed.filter(
      ({ id, steps }) =>
        !new RegExp(`${id}|(So far, step|don't pass yet)[^.]* (${steps.join('|')})`).test(out),
    );
    // The table names a part's first failures, and counts the rest.
    const counted = [...out.matchAll(/ and (\d+) more, which --verbose lists/g)];
    expect(unnamed.length, 'a failure goes unmentioned').toBeLessThanOrEqual(
      counted.reduce((sum, [, count]) => sum + Number(count), 0),
    );
    for (const [part] of [
      ...failed.map((row) => row.part),
      ...this.#mistakes.map(({ step }) => step),
    ])
      expect(out).not.toContain(`Part ${part} is complete`);
    const next = findNextTarget(out);
    if (bugs.length > 0 && out.includes('✗')) return this.#undoMistakes(out);
    expect(out, 'the report leads with its success').toMatch(/^[^✗]*✓ Step \w+ passes: \w[^✗]*$/);
    // To save time, don't ask the other commands after an ordinary step in the middle of a part.
    if (next !== undefined && (bugs.length > 0 || !/[a-e][2-9]$/.test(next.slice(4))))
      for (const command of ['progress', 'hint'])
        expect(findNextTarget(await this.#run(command)), `${command} disagrees`).toBe(next);
    return next;
  }

  async #undoMistakes(report: string): Promise<string | undefined> {
    expect(this.#mistakes, 'a worked answer fails').not.toEqual([]);
    if (report.includes('passed earlier')) {
      const [command = 'none'] = /reset \w+ -- --restore \S+/.exec(report) ?? [];
      const edits = await this.#run(command);
      expect(edits).toContain(this.#mistakes[0].to.replace('$&', '').trim());
    }
    this.#mistakes = [];
    this.#save();
    const progress = await this.#run('progress');
    expect(progress, 'the restored code is called broken').not.toMatch(/✗|failed|broken/);
    expect(await this.#run('hint')).toMatch(/^Your code has changed/);
    return findNextTarget(progress);
  }

  #expectEnding({ id, questions }: Part): void {
    const pointer = questions.length > 0 ? `\\n.*Try questions? ${questions[0]}` : '';
    expect(this.#transcript, `part ${id} never ends`).toMatch(
      new RegExp(`Part ${id} (is complete|passes)\\.${pointer}`),
    );
    if (!this.#habits.skipsSecondLook)
      expect(this.#transcript).toMatch(new RegExp(`A second look at parts? (\\w, )*${id}:`));
  }
}
