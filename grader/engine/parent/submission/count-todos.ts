/** Whether a line calls `todo` for this step, in any kind of quotes, and isn't commented out. */
export const isTodoOf = (line: string, step: string): boolean =>
  /^[^/]*\btodo\(\s*['"`](\w+)['"`]/.exec(line)?.[1] === step;

export const countTodos = (text: string, step: string): number =>
  text.split('\n').filter((line) => isTodoOf(line, step)).length;
