import { escapeLine } from '../../engine/base/escape-control-chars.ts';
import type { GradeEvent } from '../../engine/grading/grade-events.ts';
import type { GradedScenario } from '../../engine/grading/score.ts';

/** After so many ms without a word, people ask themselves whether a command still runs. */
const MAX_SILENCE = 20_000;

/** If the report follows within so many ms, it can tell of a failure itself. */
const FAILURE_DELAY = 200;

/** Says now and then how far a grade is, where no line can be written twice. */
export class SignOfLife {
  readonly #timer: NodeJS.Timeout;
  readonly #say: (text: string) => void;
  #failureTimer: NodeJS.Timeout | undefined;
  #judged = 0;
  /** What goes on now. */
  #detail = '';

  /** It goes to stderr, since a pipe or a file has the report. */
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

  /** The report comes only at the end, but this much is known now. */
  showFailure({ id, verdict, failure }: GradedScenario): void {
    const rule = failure?.violation?.rule;
    const what = rule === undefined ? `does not pass (${verdict})` : `breaks ${rule}`;
    const text = escapeLine(`… still grading: ${id} ${what}`);
    this.#failureTimer = setTimeout(() => this.#say(text), FAILURE_DELAY).unref();
  }

  /** Each line is marked, so that a log that also has the report shows which is which. */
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
