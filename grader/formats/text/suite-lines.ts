import type { ScenarioCheck, SuiteCheck } from '../../suites/check-suite.ts';
import type { SuiteEntry } from '../../engine/parent/scenarios/suite.ts';
import { formatCount } from './format-count.ts';
import { tableLines } from './table-lines.ts';

/** Formats the output of `npm run suite check`. */

const formatVerdict = ({ problem, rejected }: ScenarioCheck): string => {
  if (problem !== undefined) return 'not judged';
  return rejected.length === 0 ? 'all pass' : `rejects ${rejected.length}`;
};

const markLines = (mark: string, text: string): string[] =>
  text.split('\n').map((line, i) => `${i === 0 ? mark : ' '} ${line}`);

/** Lists the problems to fix, most serious first. */
function findingsOf(check: SuiteCheck): string[] {
  const { scenarios, survivors, mismatches, errors, warnings } = check;
  const refusals = scenarios.flatMap(({ id, rejected: [first, ...others], details }) => {
    if (!first) return [];
    const more = others.length > 0 ? `, and ${others.length} more` : '';
    return [
      `✗ ${id} rejects a correct program: ${first.program} (${first.reason})${more}.`,
      ...details.map((line) => `  ${line}`),
    ];
  });
  const problems = scenarios.flatMap(({ problem }) => (problem ? [`✗ ${problem}`] : []));
  const alive = survivors.map((name) => `! ${name} survives: no scenario kills it.`);
  return [
    ...problems,
    ...refusals,
    ...errors.flatMap((text) => markLines('✗', text)),
    ...alive,
    ...[...mismatches, ...warnings].flatMap((text) => markLines('!', text)),
  ];
}

export const isSound = ({ scenarios, errors }: SuiteCheck): boolean =>
  errors.length === 0 &&
  scenarios.every(({ problem, rejected }) => problem === undefined && rejected.length === 0);

export function suiteCheckLines(check: SuiteCheck, entries: readonly SuiteEntry[]): string[] {
  const rows = check.scenarios.map((one) => [
    one.id,
    String(one.points),
    formatVerdict(one),
    one.kills.length > 3 ? `${one.kills.length} mutants` : one.kills.join(', ') || '–',
    `${Math.ceil(one.cost)} ms`,
    String(one.seeds),
  ]);
  const headings = ['scenario', 'points', 'correct programs', 'kills', 'time', 'seeds'];
  const { scenarios, programs, survivors, mismatches } = check;
  const findings = findingsOf(check);
  const sum = (some: readonly SuiteEntry[]): number =>
    some.reduce((all, { scenario }) => all + scenario.points, 0);
  const counted = entries.filter(({ part }) => !part.challenge);
  const [builtIn, extra] = [
    sum(counted.filter((one) => one.isBuiltIn)),
    sum(entries) - sum(counted),
  ];
  const total =
    formatCount(sum(counted), 'point') +
    (builtIn > 0 ? ` (${builtIn} from built-in scenarios)` : '') +
    (extra > 0 ? `, plus ${extra} for challenges` : '');
  const parts = [...new Set(entries.map(({ part }) => part.id))].map(
    (id) => `${id} ${sum(entries.filter(({ part }) => part.id === id))}`,
  );
  if (scenarios.length === 0)
    return [`By part: ${parts.join(', ')}.`, `Total: ${total}.`, ...findings];
  const killsAll =
    scenarios.every(({ kills }) => kills.length > 0) && survivors.length + mismatches.length === 0;
  return [
    ...tableLines([headings, ...rows]),
    '',
    `Total: ${total}. Checked with ${formatCount(programs.length, 'correct program')}.`,
    ...(killsAll && isSound(check)
      ? ['Every scenario kills a mutant, and every mutant is killed.']
      : []),
    ...(findings.length > 0 ? ['', ...findings] : []),
  ];
}
