import type { LabKit } from '../../../../kit/lab-kit.ts';
import type { Lab } from '../../../../kit/manifest.ts';
import type { Scenario } from '../../../../kit/scenario.ts';

/** The lab data embedded in a grader script. */
export type PackedLab = {
  readonly lab: Lab;
  readonly kit: LabKit;
  readonly scenarios: Readonly<Record<string, Scenario>>;
  /** Given files for the lab and its dependencies, plus the dependencies' solutions, by path. */
  readonly given: Readonly<Record<string, string>>;
  readonly skeletons: Readonly<Record<string, string>>;
};
