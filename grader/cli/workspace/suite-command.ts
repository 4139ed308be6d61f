import { quoteForShell } from '../../util/quote-for-shell.ts';
import type { PackedSuite } from '../../course/install/handout.ts';

/** Returns the command with which students run one of a handout's suites. */
export const formatSuiteCommand = ({ lab, name, outline }: PackedSuite): string =>
  `npm run grade ${lab}${outline ? '' : ` -- --suites ${quoteForShell(`suites/${name}`)}`}`;
