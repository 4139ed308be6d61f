/** Apart from the manifest's schema: hosts read manifests, and would load zod at each start. */
import type { Step } from './manifest.ts';

export const createSteps = (part: string, ...titles: string[]): Step[] =>
  titles.map((title, i) => ({ id: `${part}${i + 1}`, title }));
