import { SafeStorage } from '../../storage/safe-storage.ts';
import type { FigurePlay } from '../run/figure-engine.ts';
import type { AnswerMemory } from './question-panel.ts';

const storage = new SafeStorage(() => localStorage);

/** Keeps the reader's answer to a figure's question in the browser's storage. */
export function rememberAnswer(
  lab: string,
  { id, choices }: Pick<FigurePlay, 'id' | 'choices'>,
): AnswerMemory {
  const key = `prediction:${lab} ${id}`;
  return {
    get prediction(): string | undefined {
      // If an edit or an update has removed the reader's choice, the figure asks again.
      return ['', ...choices].find((choice) => choice === storage.get(key));
    },
    set prediction(choice: string | undefined) {
      storage.set(key, choice);
    },
  };
}
