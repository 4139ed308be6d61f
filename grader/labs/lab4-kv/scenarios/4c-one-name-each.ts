import { defineScenario } from '#kit/lab4';

const CLERKS = 8;

export default defineScenario({
  steps: ['C3'],
  points: 2,
  title: 'no two clients get the same ID, even if all servers restart.',
  note: '18-replicated-kv#session-expiry',
  shape: 'story',
  witnesses: {
    both: 'clerks registered on both sides of a partition',
    again: 'the first leader was reelected after all servers had restarted',
  },
  async run(story) {
    const { nemesis } = story;
    const servers = story.startServers(3);
    story.startClients(['c1', 'c3', 'c4']);
    story.startClients(['c2'], CLERKS);
    if (!(await story.makeLeader('n1'))) return;
    for (let i = 0; i < 61; i++) await story.append('c3');
    let [registrations, atFirst] = [0, 0];
    story.onProposal(({ node }) => {
      if (node === 'n1') atFirst++;
      else registrations++;
    });
    const term = story.leaderTerm();
    const groups = [
      ['n1', 'c1'],
      ['n2', 'n3', 'c2', 'c3'],
    ] as const;
    const cut = nemesis.beginFault({ kind: 'halves', groups });
    await story.waitForLeader({ among: ['n2', 'n3'], above: term });
    const others = Array.from({ length: CLERKS }, (_, clerk) =>
      story.append('c2', { clerk, key: `k${clerk}` }),
    );
    await story.waitForProgress(() => registrations >= CLERKS);
    // c1 tries to register with n1, which still believes that it is the leader.
    const last = story.append('c1');
    await story.waitForProgress(() => atFirst > 0);
    await story.sleep(30);
    story.witness('both', registrations > 0);
    cut.end();
    await Promise.all([last, ...others]);
    await story.append('c1');
    for (let clerk = 0; clerk < CLERKS; clerk++) await story.append('c2', { clerk });
    // Give n1 time to catch up, so that it can be elected.
    await story.sleep(200);
    // Wait for n1 to answer c1's registration first, since a crash would hide a missing reply.
    await story.waitForRegistrations();
    story.crash(...servers);
    await story.sleep(50);
    story.restart(...servers);
    // Elect n1 before c4 calls, so that c4 is the first clerk that n1 registers after restarting.
    if (!(await story.makeLeader('n1'))) return;
    story.witness('again');
    await story.append('c4');
  },
});
