import { defineScenario, pickOperation, standStill, varyClusterSize } from '#kit/lab4';
import { drawCount, OVER_256 } from '#kit/wide';

const CASES = {
  short: { seeds: [1], every: 10, name: 'only three calls precede the duplicate' },
  firstCall: { seeds: [2], every: 2, name: 'the registration and first call are duplicated' },
  manyCalls: { seeds: [2], every: 10, name: '260 calls precede the duplicate' },
};

export default defineScenario({
  steps: ['B3'],
  points: 4,
  title: 'a duplicate request has no effect, even if it arrives many calls later.',
  note: '18-replicated-kv#duplicates-in-the-log',
  shape: 'story',
  cases: CASES,
  witnesses: { late: 'a duplicate request reached the leader after at least three later calls' },
  async run(story) {
    const { dice } = story;
    const servers = story.startServers(varyClusterSize(story));
    story.startClients(['c1', 'c2']);
    const leader = (await story.waitForLeader()) ?? 'n1';
    // Most bugs don't need a long run, so seed 1 uses a short one that is quick to shrink.
    const isShort = story.isCase(CASES.short);
    const skipsFirst = !story.isCase(CASES.firstCall);
    const first = story.nextValue();
    if (skipsFirst) await story.append('c1', {}, first);
    const copy = story.nemesis.holdCopy({ from: 'c1', to: leader });
    if (!skipsFirst) await story.append('c1', {}, first);
    const operation = pickOperation(story, first);
    await story.call('c1', operation);
    if (!isShort && dice.chance(0.5)) await story.put('c1');
    copy.lift();
    const calls = isShort ? 3 : story.isCase(CASES.manyCalls) ? OVER_256 : drawCount(dice, 3, 105);
    for (let i = 0; i < calls; i++)
      await (!isShort && i % 10 === 1 ? story.put('c1') : story.append('c1'));
    if (!isShort && dice.chance(0.5)) {
      await standStill(story, servers);
      await story.makeLeader(leader);
    }
    // Restore the value that the cas expects, so that we notice if the duplicate is executed.
    await (operation.op === 'cas' ? story.put('c2', {}, first) : story.append('c2'));
    story.witness('late', copy.count > 0 && story.isLeader(leader));
    copy.release();
    await story.sleep(100);
    await story.append('c1');
  },
});
