/** Keeps the current step in sync with the URL, such as `lab1-editor.html#step-A1`. */

const findAddressedStep = (): string | undefined =>
  [...document.querySelectorAll<HTMLInputElement>('#steps input')].find(
    ({ id }) => `#${id}` === location.hash,
  )?.value;

/** Calls `showStep` when the URL changes to a step. Returns the step in the current URL, if any. */
export function followAddress(showStep: (step: string) => void): string | undefined {
  addEventListener('hashchange', () => {
    const step = findAddressedStep();
    if (step) showStep(step);
  });
  return findAddressedStep();
}

/** Updates the URL without adding a history entry, so that the Back button leaves the editor. */
export const showAddress = (step: string): void => history.replaceState(null, '', `#step-${step}`);
