/** Records a class table whose last run has been undone. */
import { RUNS_BEFORE_RESTORE, typeCommand } from './recording.ts';

export async function recordRestore(root: string): Promise<void> {
  for (const line of [...RUNS_BEFORE_RESTORE, 'class restore released/restored.before.csv'])
    await typeCommand(root, line);
}
