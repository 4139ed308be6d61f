/**
 * The CSS classes and screen reader text for each step state, shared by the site and the editor.
 */
export const STEP_STYLES = {
  complete: { look: 'complete', words: ', complete' },
  outdated: { look: 'complete old', words: ', passed, but not graded since your edit' },
  broken: { look: 'broken', words: ', passed earlier but now fails' },
  edited: { look: 'open', words: ', not graded since your edit' },
  incomplete: { look: 'open', words: '' },
} as const;
