import { studentHarness } from '#harness';
import type { TaskRunner } from '../../engine/parent/pool/host-pool.ts';
import { performTask } from '../../engine/host/perform-task.ts';
import { compileUnisolated } from '../../engine/language/evaluate.ts';
import { codeProbes } from '../../engine/host/probes/code-probes.ts';
import type { LabKit, NodeProgram } from '../../kit/lab-kit.ts';

const ignore = (): void => {};
const watchdog = { runBegins: ignore, nameNode: ignore, enterNode: ignore, leaveNode: ignore };

type Scenarios = Parameters<typeof performTask>[1]['scenarios'];

/** A host in this process, without isolation. */
export const createHostInProcess = (
  kit: LabKit,
  scenarios: Scenarios,
): Pick<TaskRunner, 'run'> => ({
  async run({ code }, task) {
    const compiled = compileUnisolated(code, { ...studentHarness, codeProbes });
    const program = ((life) => compiled.evaluate(life)) as NodeProgram;
    const context = { kit, scenarios, program, watchdog, reportProgress: ignore };
    return { kind: 'result', result: (await performTask(task, context)) as never };
  },
});
