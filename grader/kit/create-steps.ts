/** Numbers a part's steps. Separate from manifest.ts so that workers don't have to load zod. */

export const createSteps = (part: string, ...titles: string[]): { id: string; title: string }[] =>
  titles.map((title, i) => ({ id: `${part}${i + 1}`, title }));
