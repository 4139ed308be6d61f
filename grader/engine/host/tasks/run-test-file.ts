import type { TableOptions } from './table-runner.ts';
import type { OpenTestsTask, ResultOf } from '../../protocol/messages.ts';
import type { TaskContext } from './task-context.ts';

type TestFile = { readonly start: (options: TableOptions) => string };

const NO_NODE = -1;

/**
 * Runs a file of open tests, which is bundled as a program whose `start` returns JSON. The watchdog
 * counts each test as an event, so its report shows which test hung.
 */
export async function runTestFile(
  { hungTest }: OpenTestsTask,
  { program, watchdog }: TaskContext,
): Promise<ResultOf<OpenTestsTask>> {
  watchdog.runBegins();
  const { start } = program({ print() {} } as never) as unknown as TestFile;
  const json = start({ hungTest, beforeTest: () => watchdog.enterNode(NO_NODE, 0) });
  // An async loop may still be running. It must hang this task, because an idle host isn't watched.
  watchdog.runBegins();
  await new Promise((resolve) => setTimeout(resolve));
  return { tests: JSON.parse(json) as [] };
}
