import path from 'node:path';
import { expect, test } from 'vitest';
import { gradingFolder, solutionEntry } from '../../../course/paths.ts';
import { runOnce } from '../../../engine/run/run.ts';
import { completeOwnTest } from '../../../kit/own-test.ts';
import type { RaftStory } from '../../../labs/lab3-raft/story/raft-story.ts';
import { findLab, loadKit, loadProgram } from '../../../labs/run-scenario.ts';

const lab = findLab('lab3');

test.each([
  ['the solution', solutionEntry(lab)],
  ['an alternate', path.join(gradingFolder(lab), 'alternates/loops/index.ts')],
])(
  'a story can pick the leader of %s by firing its timer, and breaks no rule',
  async (_, entry = '') => {
    const [kit, program] = [await loadKit('lab3'), await loadProgram(entry, lab)];
    const leaders: unknown[] = [];
    const run = async (story: RaftStory): Promise<void> => {
      story.startServers(3);
      await story.sleep(5);
      for (const node of ['n2', 'n3', 'n1', 'n2']) {
        story.nemesis.timeOut(node);
        await story.sleep(120);
        leaders.push(story.leader());
      }
    };
    const scenario = completeOwnTest({ steps: ['B1'], run } as never, lab);
    const { violation } = await runOnce({ kit, scenario, program, seed: 'timers' });
    expect(violation).toBeUndefined();
    expect(leaders).toEqual(['n2', 'n3', 'n1', 'n2']);
  },
);
