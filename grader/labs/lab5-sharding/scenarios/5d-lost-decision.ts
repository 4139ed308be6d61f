import { defineScenario, matchDecisions, readKeys, replaceKeys } from '#kit/lab5';

const KEYS = ['a', 'b'];
/** Long enough for another client to give up waiting for a lock. */
const LOSS_TIME = 400;

export default defineScenario({
  steps: ['D2'],
  points: 2,
  title: 'a transaction takes effect once, even if a message is lost.',
  note: '20-transactions#decide-once',
  shape: 'story',
  witnesses: {
    asked: 'a request to record a decision was lost',
    answered: 'the reply to a request to record a decision was lost',
  },
  async run(story) {
    const { nemesis } = story;
    story.startCluster({ groups: 2, transactions: true });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    await story.move(1, 'g2');
    for (const loss of ['asked', 'answered'] as const) {
      const read = await readKeys(story, 'c1', KEYS);
      if (read.status !== 'ok') return;
      const decisions = nemesis.drop(matchDecisions('c1', loss));
      // If the program sends its decision before recording it, only one group receives it.
      const telling = nemesis.drop({ from: 'c1', to: 'g2', method: 'DecideTransaction' });
      const write = replaceKeys(story, 'c1', KEYS, read.answers);
      await story.waitForProgress(() => decisions.count > 0);
      story.witness(loss, decisions.count > 0);
      const other = readKeys(story, 'c2', KEYS);
      await story.waitForSend('c2');
      await story.sleep(LOSS_TIME);
      decisions.lift();
      telling.lift();
      await Promise.all([write, other]);
      await readKeys(story, 'c2', KEYS);
    }
    for (const method of ['PrepareTransaction', 'DecideTransaction']) {
      const kind = story.dice.pick(['rpc', 'rpc-reply']);
      const read = await readKeys(story, 'c1', KEYS);
      if (read.status !== 'ok') return;
      const lost = nemesis.drop({ kind, method, times: 1 });
      await replaceKeys(story, 'c1', KEYS, read.answers);
      await story.waitForProgress(() => lost.count > 0);
      lost.lift();
    }
  },
});
