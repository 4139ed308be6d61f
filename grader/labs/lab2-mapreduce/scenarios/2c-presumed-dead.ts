import type { NodeId } from '#harness';
import { COORDINATOR, defineScenario, parseWrite, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['C3'],
  points: 3,
  title: 'a worker that was wrongly presumed dead cannot damage the output.',
  note: '09-mapreduce#atomic-commit',
  shape: 'story',
  witnesses: { both: 'two workers wrote the output of the same reduce task' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis, world } = story;
    const writers = new Set<NodeId>();
    let first: NodeId | undefined;
    story.onWrite(({ isLast }, by) => {
      writers.add(by);
      if (isLast) first ??= by;
    });
    const renames = nemesis.hold({
      kind: 'rpc',
      method: 'RenameFile',
      where: (_message, from) => from === first,
    });
    // Delay the second half of later writes, leaving time to rename a half-written file.
    nemesis.delay(
      { where: (message, from) => from !== first && parseWrite(message)?.isLast === true },
      50,
    );
    const lengths = Array.from({ length: 6 }, () => dice.integer(60, 150));
    story.startJob({ lengths, reducers: 1, workers: 3 });
    await story.untilOrDone(() => first !== undefined);
    // Cut the first writer off from everything but the file store.
    const others = [COORDINATOR, ...story.workers].filter((id) => id !== first);
    if (first !== undefined) for (const other of others) nemesis.cut(first, other);
    world.declareCalm();
    await story.untilOrDone(() => writers.size > 1, 30_000);
    story.witness('both', writers.size > 1);
    // Release the first writer's rename while the second writer is halfway through. If they share a
    // temporary file, the rename commits incomplete output.
    renames.release();
    renames.lift();
    await finishWithoutRescue(story);
  },
});
