import { escapeLine } from '../../util/escape-control-chars.ts';
import type { GradeEvent } from '../../engine/parent/score/grade-events.ts';
import type { GradedScenario } from '../../engine/parent/score/score.ts';

/** Milliseconds between progress messages. After a longer silence, users suspect a hang. */
const MAX_SILENCE = 20_000;

/** Milliseconds to hold back a failure notice, in case the final report is about to show it. */
const FAILURE_DELAY = 200;

/** Prints periodic progress messages when the output can't be updated in place, as in a CI log. */
export class ProgressLog {
  readonly #timer: NodeJS.Timeout;
  readonly #say: (text: string) => void;
  #failureTimer: NodeJS.Timeout | undefined;
  #judged = 0;
  /** A description of the work in progress. */
  #detail = '';

  /** Prints to stderr by default, to keep progress messages out of a redirected report. */
  constructor(say = (text: string): void => console.error(text)) {
    this.#say = say;
    this.#timer = setInterval(() => say(this.#describe()), MAX_SILENCE);
    this.#timer.unref();
  }

  #describe(): string {
    const scenarios = `${this.#judged} scenario${this.#judged === 1 ? '' : 's'}`;
    return `… still grading: ${scenarios} done${this.#detail}`;
  }

  show(event: GradeEvent): void {
    if (event.type === 'progress')
      this.#detail = `, ${event.id} at seed ${event.done} of ${Math.max(event.done, event.of)}`;
    if (event.type === 'verdict') {
      this.#judged++;
      this.#detail = '';
    }
    if (event.type === 'shrunk')
      this.#detail = `, ${event.done} of ${event.of} failing runs shrunk`;
  }

  /** Announces a failure ahead of the final report. */
  showFailure({ id, verdict, failure }: GradedScenario): void {
    const rule = failure?.violation?.rule;
    const what = rule === undefined ? `does not pass (${verdict})` : `breaks ${rule}`;
    const text = escapeLine(`… still grading: ${id} ${what}`);
    this.#failureTimer = setTimeout(() => this.#say(text), FAILURE_DELAY).unref();
  }

  /** Prefixes each line, to distinguish it from the final report in a combined log. */
  showExplanation(lines: readonly string[]): void {
    const marked = lines.map((line) => escapeLine(`… | ${line}`));
    const text = ['… still grading. The first failure so far:', ...marked].join('\n');
    clearTimeout(this.#failureTimer);
    this.#failureTimer = setTimeout(() => this.#say(text), FAILURE_DELAY).unref();
  }

  end(): void {
    clearInterval(this.#timer);
    clearTimeout(this.#failureTimer);
  }
}
