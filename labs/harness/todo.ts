/** Thrown by `todo`. The grader reports the step as "not started" rather than as failed. */
export class TodoError extends Error {
  readonly step: string;

  constructor(step: string) {
    super(`step ${step} is not written yet`);
    this.name = 'TodoError';
    this.step = step;
  }
}

/** Marks code that you have yet to write, by its step in the assignment: `return todo('A1')`. */
export function todo(step: string): never {
  throw new TodoError(step);
}
