import type { EditorLab } from '../editor-data.ts';
import { find, onClick } from './elements.ts';

type Step = EditorLab['parts'][number]['steps'][number];

const nameStep = ({ id, title }: Step): string => `${id}: ${title}`;

/** Shows the current step's name between buttons for the previous step and the next. */
export class StepBar {
  readonly #steps: readonly Step[];
  #index = 0;

  constructor({ parts }: EditorLab, showStep: (id: string) => void) {
    this.#steps = parts.flatMap(({ steps }) => steps);
    const moveBy = (distance: number) => (): void => {
      const step = this.#steps[this.#index + distance];
      if (step) showStep(step.id);
    };
    onClick('previous-step', moveBy(-1));
    onClick('current-step', moveBy(0));
    onClick('next-step', moveBy(1));
  }

  show(id: string): void {
    this.#index = this.#steps.findIndex((step) => step.id === id);
    const current = this.#steps[this.#index];
    find('current-step').textContent = current ? `Step ${nameStep(current)}` : '';
    this.#label('previous-step', 'Previous step', this.#steps[this.#index - 1]);
    this.#label('next-step', 'Next step', this.#steps[this.#index + 1]);
  }

  #label(id: string, name: string, step: Step | undefined): void {
    const button = find(id);
    button.title = button.ariaLabel = step ? `${name}, ${nameStep(step)}` : name;
    // Unlike `disabled`, this lets the button keep the focus at the end of the list.
    button.ariaDisabled = String(!step);
  }
}
