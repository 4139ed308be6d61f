import {
  reachAgreement,
  agreeAfterCalm,
  lastIndexOnDisk,
  parseRequest,
  defineScenario,
  catchUpSlowly,
} from '#kit/lab3';

const CASES = {
  slow: { seeds: [2], every: 2, name: 'a follower catches up on a slow network' },
};

export default defineScenario({
  steps: ['D2'],
  points: 1,
  title: 'a leader deletes old entries, and sends a snapshot to a follower that needs them.',
  note: '15-raft-snapshots#installing-a-snapshot',
  cites: 'Raft §7, Figure 13',
  shape: 'story',
  extraRules: ['log-is-trimmed'],
  options: { logEntries: 38 },
  cases: CASES,
  witnesses: {
    installed: 'a server received a snapshot and applied the entries after it, three times',
    tail: 'a former leader received a snapshot while its log extended beyond that snapshot',
  },
  async run(story) {
    const { dice, nemesis, world } = story;
    const ids = story.startServers(3, { snapshotEvery: dice.integer(4, 9) });
    let given = '';
    let beyond = false;
    story.on('deliver', ({ node, message }) => {
      const request = parseRequest(message);
      if (request?.method !== 'InstallSnapshot') return;
      given = node;
      beyond ||= lastIndexOnDisk(story, node) > request.args.lastIncludedIndex;
    });
    let installed = 0;
    for (let round = 1; round <= 3; round++) {
      await reachAgreement(story);
      const leader = (await story.waitForLeader()) ?? 'n1';
      const away = round === 2 ? leader : dice.pick(story.otherServers(leader));
      story.note(`${away} is cut off; the others continue and trim their logs.`);
      const cut = nemesis.isolate(away);
      // Give the old leader unreplicated entries that extend past the snapshot it will receive.
      if (away === leader) for (let n = dice.integer(16, 18); n > 0; n--) void story.propose(away);
      for (let n = dice.integer(12, 15); n > 0; n--) await reachAgreement(story, 2);
      await story.sleep(dice.between(0, 100));
      given = '';
      beyond = false;
      cut.end();
      world.declareCalm();
      const last = await reachAgreement(story);
      const caughtUp = last !== undefined && story.isApplied(last.command, ids) && given === away;
      installed += caughtUp ? 1 : 0;
      story.witness('installed', installed === 3);
      story.witness('tail', caughtUp && away === leader && beyond);
    }
    await agreeAfterCalm(story);
    if (story.isCase(CASES.slow)) await catchUpSlowly(story, 15);
  },
});
