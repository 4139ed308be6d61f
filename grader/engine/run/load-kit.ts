import type { LabKit } from '../../kit/lab-kit.ts';
import type { Lab } from '../../kit/manifest.ts';

/** Loads a lab's rules and scenario API. The bundler needs the import path in this form. */
export const loadLabKit = async ({ folder }: Lab): Promise<LabKit> =>
  ((await import(`../../labs/${folder}/story/index.ts`)) as { kit: LabKit }).kit;
