/** How the site and the editor show the state of a step: its classes, and its words. */
export const STEP_LOOKS = {
  complete: { look: 'complete', words: ', complete' },
  outdated: { look: 'complete old', words: ', passed, but not graded since your edit' },
  broken: { look: 'broken', words: ', passed earlier but now fails' },
  incomplete: { look: 'open', words: '' },
} as const;
