import { defineScenario, drawWrite } from '#kit/lab1';

export default defineScenario({
  steps: ['B4'],
  points: 3,
  title: 'a call to one bank neither cancels nor delays a call to a different bank.',
  note: '05-exactly-once#many-open-calls',
  shape: 'story',
  witnesses: {
    again: 'two calls were retried after they had been executed',
    down: 'a call was answered while the other bank was down',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const banks = dice.shuffled(['bank', 'branch'] as const);
    const [near = 'bank', far = 'branch'] = banks;
    for (const id of banks) story.addBank({ think: dice.integer(0, 20) }, id);
    story.addClients(['c1']);
    const amount = () => dice.integer(1, 50);

    story.note(`Two calls are executed at ${near}, and their replies are lost.`);
    const memos = [story.nextMemo(), story.nextMemo()];
    const { askedAgain } = story.dropReplies(memos, near);
    const unheard = memos.map((memo) => story.call('c1', ...drawWrite(story, memo), { to: near }));
    await story.until(() => memos.every((memo) => story.isExecuted(memo, near)));
    story.world.declareCalm();
    for (let left = dice.integer(2, 4); left > 0; left--) {
      await story.deposit('c1', amount(), { to: far });
    }
    await Promise.all(unheard);
    story.witness('again', askedAgain.size === memos.length);

    story.note(`While ${near} is down, the client calls ${far}.`);
    const down = nemesis.crash(near);
    story.world.declareCalm();
    const waiting = Array.from({ length: dice.integer(1, 3) }, () =>
      story.deposit('c1', amount(), { to: near, within: 20_000 }),
    );
    await story.sleep(dice.between(0, 8000));
    const outcome = await story.deposit('c1', amount(), { to: far });
    story.witness('down', outcome.status === 'ok');
    down.end();
    nemesis.endAllFaults();
    await Promise.all(waiting);
  },
});
