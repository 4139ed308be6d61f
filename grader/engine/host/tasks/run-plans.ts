/** The sandboxed half of `npm run explore`: reruns a scenario with injected faults. */
import type { Script, TraceEvent } from '#harness';
import type { ExploreTask, PlansResult, TracedRun } from '../../protocol/messages.ts';
import { activeRules, runOnce, runScript } from '../../run/run.ts';
import type { TaskContext } from './task-context.ts';
import { TraceTail } from '../../run/trace-tail.ts';
import { addFaults, findPlan, listSingleFaults } from './single-faults.ts';
import { rulesUnderFaults } from '../../protocol/exploring.ts';

/** Records a scenario's run, then replays it with each plan (one or two faults) until one fails. */
export async function runPlans(task: ExploreTask, context: TaskContext): Promise<PlansResult> {
  const { scenario: id, seed, studentLabs } = task;
  const [firstPlan, endPlan] = task.plans;
  const { kit, program, watchdog } = context;
  const scenario = context.scenarios[id];
  if (!scenario) throw new Error(`this host has no scenario ${id}`);
  const events: TraceEvent[] = [];
  let script: Script | undefined;
  const baseline = await runOnce({
    kit,
    scenario,
    program,
    watchdog,
    studentLabs,
    seed: seed.seed,
    observers: [(event) => void events.push(event)],
    onScript: (recorded) => void (script = recorded),
  });
  if (baseline.verdict !== 'pass' || !script) return { baseline, faultCount: 0 };
  const checkedRules = activeRules(rulesUnderFaults(kit.rules), scenario, studentLabs);
  const rules = checkedRules.map((rule) => rule.id);
  const faults = listSingleFaults(script, events, kit.reliableNodes);
  const { options = {} } = scenario;
  for (let planIndex = firstPlan; planIndex < endPlan; planIndex++) {
    const faulty = addFaults(script, findPlan(faults, planIndex));
    const tail = new TraceTail(task.tailSize);
    const observers = [tail.observe];
    const scriptOptions = { kit, program, script: faulty, rules, options, watchdog, observers };
    const run = await runScript(scriptOptions);
    if (run.verdict === 'pass') continue;
    const tracedRun: TracedRun = {
      ...seed,
      run,
      ...tail.finish(),
      script: faulty,
    };
    return { baseline, faultCount: faults.length, failure: { plan: planIndex, run: tracedRun } };
  }
  return { baseline, faultCount: faults.length };
}
