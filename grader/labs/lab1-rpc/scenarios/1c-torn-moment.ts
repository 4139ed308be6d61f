import type { Millis } from '#harness';
import { defineScenario, sendStrangeMessages, drawWrite, type BankStory } from '#kit/lab1';

const INSTANTS = [
  'while it works on',
  'while saving',
  'between saving and answering',
  'after sending a lost reply to',
] as const;

/** Schedules a crash of the bank at the given point in its next call. */
function crashAt(
  instant: (typeof INSTANTS)[number],
  think: Millis,
  memo: string,
  story: BankStory,
): void {
  const { nemesis, dice } = story;
  const node = 'bank';
  const crash = { kind: 'crash', node } as const;
  const down = dice.between(30, 300);
  const part = dice.between(0.2, 0.8);
  const request = { event: 'deliver', node, match: { kind: 'request' }, nth: 1 } as const;
  const reply = { event: 'send', node, match: { kind: 'reply' }, nth: 1 } as const;
  switch (instant) {
    case 'while it works on':
      return nemesis.beginFaultWhen({ ...request, after: part * think }, crash, down);
    case 'while saving':
      return nemesis.beginFaultWhen({ event: 'save', node, nth: 1, after: part }, crash, down);
    case 'between saving and answering':
      return nemesis.crashAtEndOfSave(node, down, () => story.isExecuted(memo));
    case 'after sending a lost reply to':
      return nemesis.beginFaultWhen(reply, crash, down);
  }
}

const CASES = {
  strangeMessages: { seeds: [4], every: 10, name: 'the bank receives unexpected messages' },
};

export default defineScenario({
  steps: ['C1'],
  points: 6,
  title: 'a crash before the reply neither loses nor repeats a call.',
  note: '05-exactly-once#one-save',
  cites: 'Gray 1978',
  shape: 'story',
  cases: CASES,
  witnesses: {
    torn: 'the bank crashed during a save',
    untold: 'the bank crashed after saving a call and before replying to it',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const think = dice.integer(20, 60);
    story.addBank({ think });
    story.addClients(['c1']);
    await story.deposit('c1', dice.integer(1, 50));
    await story.sleep(20);

    let memo = '';
    let hasReplied = false;
    story.on('send', ({ node, to, message }) => {
      hasReplied ||= node === 'bank' && story.memoOf(message, node, to) === memo;
    });
    story.on('torn', () => story.witness('torn'));
    story.on('crash', () => story.witness('untold', story.isExecuted(memo) && !hasReplied));

    for (const instant of dice.shuffled(INSTANTS)) {
      memo = story.nextMemo();
      hasReplied = false;
      story.note(`The bank crashes ${instant} a call.`);
      const lost = nemesis.drop({ from: 'bank', where: story.matchCalls(memo), times: 1 });
      crashAt(instant, think, memo, story);
      const call = story.call('c1', ...drawWrite(story, memo));
      await story.until(() => !story.world.nodes.get('bank')?.life, 5000);
      lost.lift();
      story.world.declareCalm();
      await call;
      await story.sleep(dice.between(20, 60));
    }
    if (story.isCase(CASES.strangeMessages)) await sendStrangeMessages(story);
  },
});
