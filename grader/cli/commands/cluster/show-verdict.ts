/** Checks the traces of a real run and shows the result, for `cluster` and `crash-test`. */
import type { Millis, NodeId } from '#harness';
import { judgeRun, type Verdict } from '../../../cluster/judge-run.ts';
import { readRun } from '../../../cluster/read-run.ts';
import { hasIndependentParts } from '../../../engine/parent/score/remaining-rows.ts';
import { detectStyle, wrapText } from '../../../formats/text/terminal-style.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import { createPrinter } from '../../terminal/printer.ts';
import { showRealRun } from '../../terminal/run-page.ts';
import type { ClusterPlan } from './cluster-plan.ts';
import { verdictLines } from './verdict-lines.ts';

const CLEAR_LINE = '\r\u001B[2K';
/** Files and pipes get a line of progress at most this often. */
const LOG_EVERY: Millis = 2000;

export type StoppedRun = {
  readonly folder: string;
  readonly nodes: readonly NodeId[];
  /** The time up to which the traces are complete. */
  readonly until?: Millis;
};

/** Checks a run while showing progress. `signal` skips the rest of the check. */
export async function checkRun(
  { lab, clusterLab, unwrittenStep, part }: ClusterPlan,
  { folder, nodes, until = Infinity }: StoppedRun,
  signal = new AbortController().signal,
): Promise<Verdict> {
  const { canRewriteLine } = detectStyle();
  let shown = '';
  let logsAt = 0;
  const onProgress = (fraction: number): void => {
    const percent = Math.floor(fraction * 100);
    const line = `Checking the traces of all nodes (Ctrl-C skips this): ${percent}%`;
    if (line === shown || performance.now() < logsAt) return;
    shown = line;
    if (!canRewriteLine) logsAt = performance.now() + LOG_EVERY;
    process.stdout.write(canRewriteLine ? CLEAR_LINE + line : `${line}\n`);
  };
  onProgress(0);
  try {
    const events = readRun(folder, nodes, { until, onProgress });
    return await judgeRun(await loadKit(lab.id), clusterLab, events, {
      unwrittenStep,
      part,
      signal,
    });
  } finally {
    if (canRewriteLine) process.stdout.write(CLEAR_LINE);
  }
}

export type VerdictReport = {
  /** Names the page. */
  readonly command: 'cluster' | 'crash-test';
  readonly title: string;
  /** Whether the run is enough evidence for the lab's guarantee to clients. */
  readonly showsGuarantee: boolean;
  /** Whether to write the page even if nothing went wrong. */
  readonly isShown?: boolean;
};

/**
 * Prints a verdict, and returns whether the run failed. Violating a rule from a later step doesn't
 * count as a failure.
 */
export async function showVerdict(
  { lab, clusterLab, unwrittenStep, part }: ClusterPlan,
  verdict: Verdict,
  { command, title, showsGuarantee, isShown = false }: VerdictReport,
): Promise<boolean> {
  const style = detectStyle();
  const print = createPrinter(style);
  const kit = await loadKit(lab.id);
  const guarantee = showsGuarantee ? clusterLab.guarantee?.sentence : undefined;
  print(...verdictLines(verdict, guarantee, kit.rules, style));
  const { lost, broken, later, end } = verdict;
  const isUnfinished = lab.parts.some(
    ({ id, challenge }) => !challenge && unwrittenStep?.startsWith(id),
  );
  if ((lost ?? broken) && isUnfinished && !hasIndependentParts(lab)) {
    const caveat =
      `This program is unfinished: step ${unwrittenStep} is not written yet. If the run had a ` +
      'fault that only a later part handles, such as a restart, try again after that part.';
    print(...wrapText(caveat, style.width));
  }
  const from = kit.rules.rules.find(({ id }) => id === broken?.violation.rule)?.from ?? '';
  // A challenge runs as soon as its first step is written. Its later steps have no `todo`.
  if (from.charAt(0) === part && Number(from.slice(1)) > 1 && !hasIndependentParts(lab))
    print(...wrapText(`That rule applies from step ${from} on.`, style.width));
  const findings = {
    ...(lost && { 'The wrong result': lost }),
    ...(broken && { 'The first broken rule': broken }),
    ...(later && { 'A rule of a later step': later }),
  };
  const hasFindings = Object.keys(findings).length > 0;
  if (hasFindings || isShown) {
    const runs = hasFindings ? findings : { 'The end of the run': end };
    print(...(await showRealRun(lab, kit, { scenario: `${lab.id}-${command}`, title, runs })));
  }
  return lost !== undefined || broken !== undefined;
}
