import type { NodeId } from '#harness';
import { defineScenario, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['D2'],
  points: 5,
  title: 'a slow worker does not delay the reduce tasks.',
  note: '09-mapreduce#stragglers',
  cites: 'Dean & Ghemawat, MapReduce (2004), §3.6',
  shape: 'story',
  witnesses: { slow: 'a worker became slow during a reduce task' },
  extraRules: ['backs-up-stragglers'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const lengths = Array.from({ length: 12 }, () => dice.integer(150, 250));
    // With a single reduce task, a straggler can't be detected by comparing it with others.
    const reducers = dice.pick([4, 1]);
    story.startJob({ app: 'invertedIndex', lengths, reducers, workers: 4 });
    const chosen = dice.pick(story.workers);
    let reducer: NodeId | undefined;
    story.onProbe('reduce', ({ node }) => {
      if (node === chosen || reducers === 1) reducer ??= node;
    });
    await story.untilOrDone(() => reducer !== undefined);
    story.witness('slow', reducer !== undefined && !story.isDone);
    nemesis.beginFault({ kind: 'slow-node', node: reducer ?? chosen, factor: 50 });
    await finishWithoutRescue(story);
  },
});
