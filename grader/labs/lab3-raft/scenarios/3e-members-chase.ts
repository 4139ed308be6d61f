import {
  CHANGES_TIMEOUT,
  changeServersTo,
  CHASE_CASES,
  chaseCluster,
  defineScenario,
  drawSnapshotOptions,
  RULES_OF_MEMBERSHIP,
  RULES_OF_PRE_VOTES,
  startChanges,
  startReads,
  startTransfers,
  startWideTraffic,
} from '#kit/lab3';

const BUSY = 2500;

export default defineScenario({
  steps: ['E4'],
  points: 1,
  title: 'majorities overlap and no read is stale, despite faults after membership changes.',
  note: '16-membership#single-server-changes',
  cites: 'Ongaro, dissertation §4.1',
  shape: 'swarm',
  seeds: 12,
  extraRules: [
    ...RULES_OF_MEMBERSHIP,
    ...RULES_OF_PRE_VOTES,
    'read-is-fresh',
    'read-is-confirmed',
    'read-ends',
  ],
  // Leaders may remove themselves, and messages from removed servers may be ignored.
  ignoredRules: ['steady-leader'],
  cases: CHASE_CASES,
  witnesses: {
    leaders: 'leaders were elected in two different terms',
    changed: 'the configuration was changed to a random set of servers after the faults ended',
  },
  async run(story) {
    const { dice } = story;
    const members = dice.integer(2, 5);
    const ids = story.startServers(5, { ...drawSnapshotOptions(dice), members, preVote: true });
    startWideTraffic(story, { for: BUSY, gap: dice.between(80, 200) });
    const change = startChanges(story, { for: BUSY, gap: dice.between(40, 120) });
    const read = startReads(story, { for: BUSY, gap: 400 });
    startTransfers(story, { for: BUSY, gap: 1500 });
    const onCutOff = (leader: string): void => {
      change(leader);
      read(leader);
    };
    // In some runs, leave the leader in place long enough to make many changes in a row.
    const reign = dice.pick([400, 1500, 10_000]);
    story.witness('leaders', (await chaseCluster(story, { for: BUSY, reign, onCutOff })) >= 2);
    await story.healCluster();
    const servers = dice.shuffled(ids).slice(0, dice.integer(2, 4));
    story.witness('changed', await changeServersTo(story, servers, CHANGES_TIMEOUT));
    // If the leader removed itself, let it step down before the final check starts timing.
    await story.sleep(300);
  },
});
