import type { ScenarioCheck, SuiteCheck } from '../../engine/suites/check-suite.ts';
import { formatCount } from './format-count.ts';
import { tableLines } from './table-lines.ts';

/** What `npm run suite check` prints. Pure: the same findings give the same lines. */

const isIdle = ({ kills, problem }: ScenarioCheck): boolean =>
  kills.length === 0 && problem === undefined;

const formatVerdict = ({ problem, refused }: ScenarioCheck): string => {
  if (problem !== undefined) return 'not judged';
  return refused.length === 0 ? 'all pass' : `refuses ${refused.length}`;
};

/** Sentences that say what to change, the worst first. */
function findingsOf({ scenarios, survivors, surprises }: SuiteCheck, mutants: number): string[] {
  const refusals = scenarios.flatMap(({ id, refused }) =>
    refused.map(
      ({ program, reason }) =>
        `✗ ${id} refuses a correct program: ${program} (${reason}). ` +
        'Change the scenario or its rule.',
    ),
  );
  const problems = scenarios.flatMap(({ problem }) => (problem ? [`✗ ${problem}`] : []));
  const idle = scenarios
    .filter(isIdle)
    .map(({ id }) => `! ${id} is idle: it kills none of ${mutants} mutants.`);
  const alive = survivors.map((name) => `! ${name} survives: no scenario kills it.`);
  return [...problems, ...refusals, ...idle, ...alive, ...surprises.map((one) => `! ${one}`)];
}

export const isSound = ({ scenarios }: SuiteCheck): boolean =>
  scenarios.every(({ problem, refused }) => problem === undefined && refused.length === 0);

export function suiteCheckLines(check: SuiteCheck, mutants: number): string[] {
  const rows = check.scenarios.map((one) => [
    one.id,
    String(one.points),
    formatVerdict(one),
    one.kills.length > 3 ? `${one.kills.length} mutants` : one.kills.join(', ') || '–',
    `${Math.ceil(one.cost)} ms`,
    String(one.seeds),
  ]);
  const headings = ['scenario', 'points', 'correct programs', 'kills', 'time', 'seeds'];
  const findings = findingsOf(check, mutants);
  const points = check.scenarios.reduce((sum, one) => sum + one.points, 0);
  return [
    ...tableLines([headings, ...rows]),
    '',
    `${formatCount(points, 'point')}; correct programs: ${check.programs.join(', ')}.`,
    ...(findings.length > 0
      ? ['', ...findings]
      : ['Every scenario kills a mutant, and every mutant is killed.']),
  ];
}
