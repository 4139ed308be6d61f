import path from 'node:path';
import { endFaults, HISTORY_RULES } from '#kit/lab4';
import type { ShardStory } from '#kit/lab5';
import { gradingFolder } from '../../../../course/paths.ts';
import { findLab, loadProgram } from '../../../../labs/run-scenario.ts';
import { testErasure } from './shared-tests.ts';

const lab = findLab('lab5');
const entry = path.join(gradingFolder(lab), 'mutants/shared/erasable.ts');
const program = await loadProgram(entry, lab, 'D');

/** Erases all shards. In Part A, the groups store nothing, so it erases the shard map instead. */
async function erase(story: ShardStory): Promise<void> {
  await endFaults(story);
  await story.sleep(1000); // Restarted servers replay their logs.
  for (const id of story.serversUp()) await story.world.invoke(id, 'erase');
  if (story.serverIds.length > 0 || !story.isUp('s1')) return;
  await story.world.invoke('s1', 'erase');
  await story.sleep(100);
  story.world.beginFault({ kind: 'crash', node: 's1' }, { for: 1 });
}

await testErasure('lab5', {
  // Part D reads through a clerk, so it may notice the lost session first.
  rules: [
    ...HISTORY_RULES,
    'changes-count',
    'keeps-sessions',
    'tx/fresh-answers',
    'tx/keeps-writes',
  ],
  create: () => ({ program, erase }),
});
