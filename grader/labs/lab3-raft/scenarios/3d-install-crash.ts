import { reachAgreement, parseReply, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['D3'],
  points: 1,
  title: 'a restarted server still has the snapshot that it acknowledged.',
  note: '15-raft-snapshots#installing-a-snapshot',
  cites: 'Raft §7',
  shape: 'story',
  witnesses: {
    acknowledged: 'a server crashed just as it acknowledged a snapshot',
    carried: 'the restarted server was part of a majority that committed more commands',
  },
  async run(story) {
    const { dice, world } = story;
    let waiting = '';
    story.on('send', ({ node, message }) => {
      if (node !== waiting || parseReply(message)?.method !== 'InstallSnapshot') return;
      waiting = '';
      story.crash(node);
      story.witness('acknowledged');
    });
    story.startServers(3, { snapshotEvery: dice.integer(4, 8) });
    for (let round = 1; round <= 2; round++) {
      await reachAgreement(story);
      const leader = (await story.waitForLeader()) ?? 'n1';
      const [away = '', other = ''] = dice.shuffled(story.otherServers(leader));
      story.note(`${away} misses commands while it is down, then crashes as a snapshot arrives.`);
      story.crash(away);
      for (let n = dice.integer(10, 16); n > 0; n--) await reachAgreement(story, 2);
      waiting = away;
      story.restart(away);
      const crashed = await story.until(() => !story.isUp(away), 1000);
      waiting = '';
      story.restart(away);
      world.declareCalm();
      if (dice.chance(0.5)) await reachAgreement(story);

      story.note('The restarted server and one other server must now make progress alone.');
      const gone = dice.pick([leader, other]);
      story.crash(gone);
      await story.sleep(dice.between(0, 100));
      const last = await reachAgreement(story, 2);
      story.witness(
        'carried',
        crashed && last !== undefined && story.isApplied(last.command, [away]),
      );
      story.restart(gone);
    }
  },
});
