/**
 * The CSS classes and screen reader text for each step state, shared by the site and the editor.
 */
export const STEP_STYLES = {
  complete: { look: 'complete', words: ', complete' },
  outdated: { look: 'complete old', words: ', done, but not graded since your edit' },
  broken: { look: 'broken', words: ', done earlier but now fails' },
  edited: { look: 'edited', words: ', not graded since your edit' },
  failing: { look: 'broken', words: ', failed when it was last graded' },
  attempted: { look: 'edited', words: ', not graded since your edit' },
  incomplete: { look: 'open', words: '' },
} as const;

/** In the editor, a pass stays green after an edit, because the next pass has it rechecked. */
export const EDITOR_STEP_STYLES = { ...STEP_STYLES, outdated: STEP_STYLES.complete } as const;

/** Introduces the error on a lab's card if the last grade couldn't build the program. */
export const BUILD_FAILED = 'The last grade failed: nothing could be run.';
