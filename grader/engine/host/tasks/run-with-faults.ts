/** Fault injection during grading, for scenarios that list fault kinds in `explores`. */
import type { Script, TraceEvent } from '#harness';
import type { RunOutcome } from '../../../kit/lab-kit.ts';
import type { ExploredFaultKind } from '../../../kit/scenario.ts';
import { activeRules, runOnce, runScript, type RunOptions } from '../../run/run.ts';
import { addFaults, listSingleFaults } from './single-faults.ts';
import { rulesUnderFaults } from '../../protocol/exploring.ts';

type ObservedRun = {
  readonly run: RunOutcome;
  readonly events: readonly TraceEvent[];
  readonly script?: Script | undefined; // The run's recorded inputs and faults, for replay.
};

async function observeRun(options: RunOptions): Promise<ObservedRun> {
  const events: TraceEvent[] = [];
  let script: Script | undefined;
  const observers = [(event: TraceEvent) => void events.push(event)];
  const run = await runOnce({ ...options, observers, onScript: (value) => void (script = value) });
  return { run, events, script };
}

async function findFailingRun(
  { kit, scenario, program, studentLabs, watchdog }: RunOptions,
  kinds: readonly ExploredFaultKind[],
  baseline: ObservedRun,
): Promise<ObservedRun> {
  const { verdict, isCut: hasStoppedEarly } = baseline.run;
  if (verdict !== 'pass' || hasStoppedEarly || !baseline.script) return baseline;
  const rules = activeRules(rulesUnderFaults(kit.rules), scenario, studentLabs).map(({ id }) => id);
  const shared = {
    kit,
    program,
    rules,
    options: scenario.options ?? {},
    ...(watchdog && { watchdog }),
  };
  const faults = listSingleFaults(baseline.script, baseline.events, kit.reliableNodes);
  for (const fault of faults.filter(({ kind }) => kinds.includes(kind))) {
    const events: TraceEvent[] = [];
    const script = addFaults(baseline.script, [fault]);
    const observers = [(event: TraceEvent) => void events.push(event)];
    const run = await runScript({ ...shared, script, observers });
    // A fault may lead to a later step's `todo` (unwritten code), which isn't a failure.
    if (run.verdict === 'fail') return { run, events, script };
  }
  return baseline;
}

/**
 * Runs a scenario as written, and then once for each single fault of the given kinds. Returns the
 * first failing run, or the original run if none fails. Observers see only that run's events.
 */
export async function runWithFaults(
  options: RunOptions,
  kinds: readonly ExploredFaultKind[],
): Promise<RunOutcome> {
  const { run, events, script } = await findFailingRun(options, kinds, await observeRun(options));
  for (const event of events) options.observers?.forEach((observe) => observe(event));
  if (script) options.onScript?.(script);
  return run;
}
