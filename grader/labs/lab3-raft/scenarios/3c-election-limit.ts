import {
  defineScenario,
  reachAgreement,
  pickMinority,
  varyAnySize,
  varyFastNetwork,
  varyNetwork,
} from '#kit/lab3';
import { beginSlowCalm } from '#kit/wide';

export default defineScenario({
  steps: ['C1'],
  earlierStep: 'A2',
  points: 0,
  title: 'a bare majority elects a leader in time, even if most of it has outdated logs.',
  note: '11-raft-elections#election-timers',
  cites: 'Raft §5.2, §5.6',
  shape: 'story',
  seeds: 6,
  witnesses: { led: 'a bare majority restarted and elected a leader' },
  async run(story) {
    const ids = story.startServers(varyAnySize(story));
    const first = (await reachAgreement(story))?.leader;
    if (first === undefined) return;
    const behind = pickMinority(story, ids, [first]);
    story.crash(...behind);
    await reachAgreement(story);
    const down = pickMinority(story, ids, behind);
    story.note(`All servers crash, and ${ids.length - down.length} of them restart.`);
    story.crash(...ids);
    await story.sleep(10);
    for (const node of down) story.world.beginFault({ kind: 'crash', node });
    // Larger clusters get more time on a slow network, which `3d-time-limits` covers.
    beginSlowCalm(story, (ids.length <= 3 ? varyNetwork : varyFastNetwork)(story).link);
    story.witness('led', (await story.waitForLeader({ within: 10_000 })) !== undefined);
  },
});
