import type { LabKit } from '../../kit/lab-kit.ts';
import type { Lab } from '../../kit/manifest.ts';

/** Loads a lab's rules and scenario API. Keep the path inline, so the bundler can expand it. */
export const loadLabKit = async ({ folder }: Lab): Promise<LabKit> =>
  ((await import(`../../labs/${folder}/story/index.ts`)) as { kit: LabKit }).kit;
