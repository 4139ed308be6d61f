import { reliableLink } from '#harness';
import { defineScenario, reachAgreement, waitForApply } from '#kit/lab3';
import { beginSlowCalm } from '#kit/wide';

export default defineScenario({
  steps: ['B4'],
  earlierStep: 'B2',
  points: 0,
  title: 'a leader retries immediately even if a rejection arrives after its next heartbeat.',
  note: '12-raft-log#nextindex-and-matchindex',
  cites: 'Raft §5.3',
  shape: 'story',
  seeds: 3,
  extraRules: ['retries-immediately'],
  options: { countsRepeats: true },
  witnesses: { caught: 'two followers caught up with a new leader on a slow network' },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(5);
    const old = (await reachAgreement(story))?.leader;
    if (old === undefined) return;
    const [next = '', , ...behind] = dice.shuffled(story.otherServers(old));
    story.note(`${behind.join(' and ')} miss three commands and a leader change.`);
    for (const node of behind) {
      nemesis.beginFault({ kind: 'skew', node, rate: 0.1 });
      nemesis.isolate(node);
    }
    for (let n = 0; n < 3; n++) await reachAgreement(story, 3);
    if (!(await story.makeLeader(next))) return;
    const value = story.vary('latency', [28, 26, 32]);
    story.note(`They are back. From now on, a round trip takes ${2 * value} ms.`);
    beginSlowCalm(story, { ...reliableLink, latency: { kind: 'constant', value } });
    story.witness('caught', await waitForApply(story, 4, behind));
  },
});
