import { lastIndexOnDisk, matchReplies } from '#kit/lab3';
import { defineScenario, ensureSnapshot, handOver, pickOperation } from '#kit/lab4';

const CASES = {
  copied: { seeds: [2], every: 2, name: 'the snapshot includes the pending write' },
};

export default defineScenario({
  steps: ['C2'],
  points: 4,
  title: 'a server that installed a snapshot answers duplicates like the other servers.',
  note: '18-replicated-kv#the-state-is-more-than-the-data',
  shape: 'story',
  cases: CASES,
  witnesses: {
    installed: 'a deposed leader received a snapshot while it had a pending request',
    led: 'the deposed leader was reelected and received a late duplicate',
  },
  async run(story) {
    const { nemesis } = story;
    story.startServers(3);
    story.startClients(['c1', 'c2', 'c3']);
    if (!(await story.makeLeader('n1'))) return;
    const first = story.nextValue();
    await story.append('c1', {}, first);
    const copy = nemesis.holdCopy({ from: 'c1', to: 'n1' });
    const before = lastIndexOnDisk(story, 'n1');
    const lostReplies = nemesis.drop(matchReplies('AppendEntries', { to: 'n1' }));
    const waiting = story.askAppend('c3', 'n1', 8000);
    // A snapshot that includes this write must arrive before n1 times out the request.
    const isCopied = story.isCase(CASES.copied);
    const slow = isCopied && nemesis.beginFault({ kind: 'skew', node: 'n1', rate: 0.1 });
    if (isCopied)
      await story.waitForProgress(() =>
        ['n2', 'n3'].every((id) => lastIndexOnDisk(story, id) > before),
      );
    const cut = nemesis.partition(['n1'], ['n2', 'n3']);
    lostReplies.lift();
    // n1 can't commit this call, so c1 retries at a different server.
    await story.call('c1', pickOperation(story, first));
    copy.lift();
    for (let i = 0; i < 70; i++) await story.append('c2');
    await ensureSnapshot(story, ['n2', 'n3'], 'c2');
    let isInstalled = false;
    story.on('probe', ({ node, name }) => {
      isInstalled ||= node === 'n1' && name === 'restore';
    });
    cut.end();
    await story.until(() => isInstalled, 3000);
    story.witness('installed', isInstalled);
    if (slow) {
      await Promise.race([waiting, story.sleep(500)]);
      // Restart n1 to discard the timers that it set while its clock was slow.
      story.crash('n1');
      slow.end();
      story.restart('n1');
    } else await waiting;
    await story.append('c2');
    if (!(await handOver(story, 'n1'))) return;
    story.witness('led', copy.count > 0);
    copy.release();
    await story.sleep(50);
    await story.append('c2');
  },
});
