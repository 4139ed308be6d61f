import type { LabKit } from '../../kit/lab-kit.ts';
import type { Lab } from '../../kit/manifest.ts';

/** Loads a lab's kit. The import path must keep this form so that the bundler can resolve it. */
export const loadLabKit = async ({ folder }: Lab): Promise<LabKit> =>
  ((await import(`../../labs/${folder}/story/index.ts`)) as { kit: LabKit }).kit;
