import { reachAgreement, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'any two of three servers can commit commands.',
  note: '12-raft-log#committing-entries',
  cites: 'Raft §5.3',
  shape: 'story',
  witnesses: {
    follower: 'two servers applied a command while a follower was unavailable',
    leader: 'two servers applied a command while the old leader was unavailable',
    both: 'all servers applied a command after the missing servers returned',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3);
    await reachAgreement(story);

    const leader = (await story.waitForLeader()) ?? '';
    const follower = dice.pick(story.otherServers(leader));
    story.note(`${follower}, a follower, becomes unavailable.`);
    const away = nemesis.isolate(follower);
    for (let n = dice.integer(1, 3); n > 0; n--) {
      const accepted = await reachAgreement(story, 2);
      story.witness('follower', accepted !== undefined && !story.isApplied(accepted.command));
    }
    away.end();
    const all = await reachAgreement(story);
    story.witness('both', all !== undefined);

    const old = (await story.waitForLeader()) ?? '';
    story.note(`${old}, the leader, becomes unavailable.`);
    nemesis.isolate(old);
    const others = story.otherServers(old);
    await story.waitForLeader({ above: story.leaderTerm(), among: others });
    const accepted = await reachAgreement(story, 2);
    story.witness('leader', accepted !== undefined && story.isApplied(accepted.command, others));
  },
});
