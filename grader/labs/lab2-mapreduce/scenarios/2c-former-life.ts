import { defineScenario, parseWrite, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['C3'],
  points: 3,
  title: 'late writes from a crashed worker do not damage the output.',
  note: '09-mapreduce#atomic-commit',
  shape: 'story',
  witnesses: {
    late: 'a write from before the crash arrived after the restarted worker had written the file',
  },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis, world } = story;
    let isHeld = false;
    story.on('hold', () => void (isHeld = true));
    const firstWrite = nemesis.hold({ where: (message) => parseWrite(message) !== undefined });
    const lengths = [1, 2, 3].map(() => dice.integer(60, 150));
    story.startJob({ lengths, reducers: 1 });
    await story.untilOrDone(() => isHeld);
    const down = dice.integer(5, 90);
    nemesis.crash('w1', { for: down });
    firstWrite.lift();
    let isWritten = false;
    story.onWrite(({ isLast }) => void (isWritten ||= isLast));
    nemesis.delay({ kind: 'rpc', method: 'RenameFile' }, 30);
    world.declareCalm();
    await story.untilOrDone(() => isWritten);
    story.witness('late', isWritten && !story.isDone);
    firstWrite.release();
    await finishWithoutRescue(story);
  },
});
