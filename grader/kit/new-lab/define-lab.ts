import type { LabManifest } from '../manifest.ts';

export type { LabManifest };

/** Type-checks a lab's manifest. `createLabs` validates it, and fills in the other defaults. */
export const defineLab = (manifest: LabManifest): LabManifest => ({
  // Unless the lab prescribes the messages, a run of the solution isn't comparable to a student's.
  hasOwnProtocol: true,
  ...manifest,
});
