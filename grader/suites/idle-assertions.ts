/** Finds assertions that can't fail, and therefore give every student the points. */
import { finishGrade, grade } from '../engine/parent/grade.ts';
import type { TaskRunner } from '../engine/parent/pool/host-pool.ts';
import type { ScenarioResult, Sighting } from '../engine/protocol/messages.ts';
import { groupBy } from '../util/group-by.ts';
import { instrumentAssertions, type AssertionSite } from './instrument-assertions.ts';
import { createSuiteWorkers, type CustomSuite } from './load-suite.ts';
import { formatPlace } from './read-modules.ts';
import { rewriteSuite } from './rewrite-suite.ts';
import { readSuiteFiles } from './suite-files.ts';
import { locateInFile } from './declared-mistakes.ts';

/** An assertion that never ran is only a warning, since it may be meant for buggy programs. */
type Findings = { readonly errors: string[]; readonly warnings: string[] };

type ScenarioSighting = Sighting & { readonly scenario: string };

const recordSightings = (workers: TaskRunner, seen: ScenarioSighting[]): TaskRunner => ({
  jobs: workers.jobs,
  async run(program, task) {
    const outcome = await workers.run<typeof task>(program, { ...task, watchesSuite: true });
    if (outcome.kind !== 'result') return outcome;
    const { scenario, sightings = [] } = outcome.result as ScenarioResult;
    seen.push(...sightings.map((sighting) => ({ ...sighting, scenario })));
    return outcome;
  },
});

const hasNeverRun = ({ id, kind }: AssertionSite, seen: readonly Sighting[]): boolean =>
  kind === 'assertion' && !seen.some(({ place }) => place === id);

const NEVER_RAN =
  'this assertion never ran. Is an await missing, or is its callback or branch never reached?';

/** Says which `await` or matcher an assertion lacks, if any. */
function describeMistake(
  site: AssertionSite,
  seen: readonly ScenarioSighting[],
): string | undefined {
  if (site.kind === 'no-matcher')
    return 'this expect never calls a matcher, so it checks nothing. Add one, such as .toBe(true).';
  const mistake = seen.find(({ kind, place }) => place === site.id && kind !== 'asserted');
  if (mistake?.kind !== 'unfinished')
    return mistake && 'this assertion checks a promise instead of its result. Add await.';
  return (
    `${mistake.scenario} ended before this call finished, so an assertion may never run. ` +
    'Add await, or void if the call is background work.'
  );
}

const warnAboutExploring = (
  { folder, entries }: CustomSuite,
  seen: readonly ScenarioSighting[],
): string[] =>
  entries
    .filter(
      ({ id, scenario }) => scenario.explores?.length && seen.some((one) => one.scenario === id),
    )
    .map(
      ({ file }) =>
        `${locateInFile(folder, file, /\bexplores\s*:/g)}: the runs that explores adds check ` +
        'rules, but skip assertions. To assert under a fault, inject it with story.nemesis.',
    );

/**
 * Runs an instrumented copy of the suite with each program, until every assertion has run.
 * @param programs the entry files of the correct programs and the mutants
 * @param only the scenarios without errors. The others may stop before their last assertion.
 */
export async function findIdleAssertions(
  suite: CustomSuite,
  programs: readonly string[],
  only: readonly string[],
): Promise<Findings> {
  const { folder, lab } = suite;
  const checked = { ...suite, entries: suite.entries.filter(({ id }) => only.includes(id)) };
  const files = only.length === 0 ? [] : await instrumentAssertions(await readSuiteFiles(checked));
  const sites = files.flatMap((file) => file.sites);
  if (sites.length === 0) return { errors: [], warnings: [] };
  const codeByFile = new Map(files.map(({ file, code }) => [file, code]));
  const plugin = rewriteSuite(
    'probe-assertions',
    folder,
    (source, file) => codeByFile.get(formatPlace(folder, file)) ?? source,
  );
  const workers = createSuiteWorkers(checked, { jobs: 1 }, [plugin]);
  const seen: ScenarioSighting[] = [];
  const pool = { workers, suite: checked.entries, runner: recordSightings(workers, seen) };
  try {
    for (const entry of programs) {
      await finishGrade(grade({ target: { lab }, entry, only }, pool));
      if (!sites.some((site) => hasNeverRun(site, seen))) break;
    }
  } finally {
    workers.end();
  }
  const findings: Findings = { errors: [], warnings: [] };
  for (const [place, onLine] of groupBy(sites, ({ file, line }) => `${file}:${line}`)) {
    const mistake = onLine.map((site) => describeMistake(site, seen)).find(Boolean);
    if (mistake) findings.errors.push(`${place}: ${mistake}`);
    else if (onLine.some((site) => hasNeverRun(site, seen)))
      findings.warnings.push(`${place}: ${NEVER_RAN}`);
  }
  findings.warnings.push(...warnAboutExploring(checked, seen));
  return findings;
}
