import { reachAgreement, lastIndexOnDisk, matchRequests, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['C1'],
  points: 1,
  title: 'a restarted leader drops entries that the new leader does not have.',
  note: '14-raft-persistence#recovering-the-log',
  cites: 'Raft §5.3, Figure 7',
  shape: 'story',
  witnesses: {
    tail: 'a server crashed with commands on its disk that no other server had',
    gone: 'those commands were replaced by the ones that the other servers had committed',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3);
    await reachAgreement(story);
    const old = (await story.waitForLeader()) ?? 'n1';
    const [a = '', b = ''] = dice.shuffled(story.otherServers(old));

    story.note('A leader accepts commands that reach no other server, and crashes.');
    const lost = nemesis.drop(matchRequests('AppendEntries', { from: old }));
    let tail = 0;
    for (let n = dice.integer(1, 4); n > 0; n--) {
      const taken = await story.propose(old);
      tail = taken?.index ?? tail;
    }
    await story.until(() => lastIndexOnDisk(story, old) >= tail, 500);
    story.witness('tail', tail > 0 && lastIndexOnDisk(story, old) >= tail);
    story.crash(old);
    lost.lift();

    story.note(
      'The others commit a command, and one of them crashes. Then the old leader restarts.',
    );
    await reachAgreement(story, 2);
    const other = await reachAgreement(story, 2);
    story.crash(a);
    await story.sleep(dice.between(20, 300));
    story.restart(old);
    story.world.declareCalm();
    await reachAgreement(story, 2);
    const agreed = other !== undefined && story.isApplied(other.command, [old, b]);
    story.witness('gone', agreed && lastIndexOnDisk(story, old) >= tail);

    story.note('All servers crash and restart.');
    story.crash(...story.serversUp());
  },
});
