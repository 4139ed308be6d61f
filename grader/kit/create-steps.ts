/** Numbers a part's steps. Separate from manifest.ts so that workers don't have to load zod. */
import type { Step } from './manifest.ts';

export const createSteps = (part: string, ...titles: string[]): Step[] =>
  titles.map((title, i) => ({ id: `${part}${i + 1}`, title }));
