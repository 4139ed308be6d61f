import type { LabKit } from '../kit/lab-kit.ts';
import type { Lab } from '../kit/manifest.ts';
import type { RuleBook } from '../kit/monitor.ts';
import type { SuiteManifest } from '../kit/suite.ts';
import type { SuiteEntry } from '../engine/parent/scenarios/choose-scenarios.ts';

export type CustomSuite = {
  readonly folder: string;
  readonly manifest: SuiteManifest;
  /** The suite's lab, modified to list the scenarios that the suite runs. */
  readonly lab: Lab;
  readonly baseLab: Lab; // The same lab, with its built-in scenarios.
  readonly entries: readonly SuiteEntry[];
  /** The path of the file with the suite's own rules (invariants to check), if it has one. */
  readonly rules?: string;
  /** The rules exported by the rules file. They're already included in `kit`. */
  readonly customRules: RuleBook | undefined;
  readonly kit: LabKit;
};
