/** Keeps the current step in sync with the URL, such as `lab1-editor.html#step-A1`. */

const findStepInUrl = (): string | undefined =>
  [...document.querySelectorAll<HTMLInputElement>('#steps input')].find(
    ({ id }) => `#${id}` === location.hash,
  )?.value;

/** Returns the step in a URL such as `lab1-editor.html#answer-A2`. */
export const findAnswerInUrl = (): string | undefined => /^#answer-(.+)/.exec(location.hash)?.[1];

/** Calls `showStep` when the URL changes to a step. Returns the step in the current URL, if any. */
export function watchStepUrl(showStep: (step: string) => void): string | undefined {
  addEventListener('hashchange', () => {
    const step = findStepInUrl();
    if (step) showStep(step);
  });
  return findStepInUrl();
}

/** Updates the URL without adding a history entry, so that the Back button leaves the editor. */
export const setStepUrl = (step: string): void => history.replaceState(null, '', `#step-${step}`);
