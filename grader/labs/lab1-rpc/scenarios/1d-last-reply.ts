import { defineScenario, MAX_OPEN } from '#kit/lab1';

/** An owner name that is long enough for the memory limit to notice one that is left on disk. */
const OWNER = 'alice'.padEnd(8000, ' of the house');

export default defineScenario({
  steps: ['D4'],
  points: 1,
  title: 'forgotten intents are deleted and the others finish, even if the client crashes.',
  note: '05-exactly-once#intents',
  shape: 'story',
  extraRules: ['bounds-client-memory', 'keeps-trying', 'quiet-after-end'],
  witnesses: { crashed: 'the client crashed after the reply to a forgotten intent' },
  async run(story) {
    const { nemesis, dice, world } = story;
    const others = dice.pick([0, MAX_OPEN - 2]);
    story.addBank();
    story.addBank({}, 'branch');
    story.addNode('c1', { durable: true });
    const setOwner = (memo: string, to = 'bank') =>
      story.intend('c1', memo, 'setOwner', { memo, account: 'house', owner: OWNER }, to);
    const [stuck, first, unwanted] = [story.nextMemo(), story.nextMemo(), story.nextMemo()];

    story.note('The branch goes down for good, and an intent for it is forgotten.');
    nemesis.crash('branch');
    await setOwner(stuck, 'branch');
    await story.forget('c1', stuck);

    story.note('The client accepts more intents. Then it and the bank crash together.');
    const names = Array.from({ length: others }, () => story.nextMemo());
    await setOwner(first);
    for (const name of names) await story.intend('c1', name, 'balance', { account: 'alice' });
    await story.sleep(dice.between(0, 1500));
    for (const node of ['c1', 'bank']) nemesis.crash(node, { for: dice.between(30, 300) });
    await story.sleep(300);
    world.declareCalm();
    for (const name of [first, ...names]) {
      await story.outcome('c1', name);
      await story.forget('c1', name);
    }

    story.note('An unfinished intent is forgotten. After its reply, the client saves and crashes.');
    const cut = nemesis.cut('c1', 'bank');
    await setOwner(unwanted);
    await story.forget('c1', unwanted);
    let hasReply = false;
    story.on('deliver', ({ node, from, message }) => {
      hasReply ||= node === 'c1' && story.memoOf(message, from, node) === unwanted;
    });
    nemesis.crashAtEndOfSave('c1', 50, () => hasReply);
    cut.end();
    story.witness('crashed', await story.until(() => !world.nodes.get('c1')?.life, 10_000));
    world.declareCalm();
    await story.sleep(5000);
  },
});
