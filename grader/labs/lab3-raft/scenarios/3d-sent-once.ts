import { reachAgreement, parseRequest, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['D2'],
  points: 1,
  title: 'a leader does not send an acknowledged snapshot again.',
  note: '15-raft-snapshots#installing-a-snapshot',
  shape: 'story',
  extraRules: ['snapshot-once'],
  witnesses: {
    sent: 'a 20 KB snapshot was sent to a server that had fallen behind',
    went: 'that server applied ten more commands after the snapshot',
  },
  async run(story) {
    const { dice, nemesis, world } = story;
    story.on('send', ({ message, bytes }) => {
      story.witness('sent', parseRequest(message)?.method === 'InstallSnapshot' && bytes > 20_000);
    });
    story.startServers(3, { snapshotEvery: 8, ballast: 20_000 });
    await reachAgreement(story);
    const leader = (await story.waitForLeader()) ?? 'n1';
    const away = dice.pick(story.otherServers(leader));
    const cut = nemesis.isolate(away);
    for (let n = dice.integer(20, 26); n > 0; n--) await reachAgreement(story, 2);
    cut.end();
    world.declareCalm();
    await reachAgreement(story);

    story.note('The run is calm for a while, so few messages are needed.');
    for (let n = 0; n < 10; n++) {
      const last = await reachAgreement(story);
      story.witness('went', n === 9 && last !== undefined);
      await story.sleep(dice.between(20, 100));
    }
  },
});
