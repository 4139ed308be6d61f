import { lastIndexOnDisk, matchReplies } from '#kit/lab3';
import { defineScenario, pickOperation } from '#kit/lab4';

export default defineScenario({
  steps: ['A2', 'A3'],
  points: 3,
  title: 'a request that was rejected with `not-leader` is never executed.',
  note: '18-replicated-kv#when-the-leader-changes',
  shape: 'story',
  witnesses: { later: "a new leader committed its predecessor's command" },
  async run(story) {
    const { nemesis } = story;
    story.allowSlowReplies();
    story.startServers(3);
    story.startClients(['c1', 'c2']);
    if (!(await story.makeLeader('n1'))) return;
    const first = story.nextValue();
    await story.ask('c1', 'n1', { op: 'put', key: 'x', value: first });
    const before = lastIndexOnDisk(story, 'n1');
    const lostReplies = nemesis.drop(matchReplies('AppendEntries', { to: 'n1' }));
    const waiting = story.ask('c1', 'n1', pickOperation(story, first), 4000);
    const isCopied = (): boolean => ['n2', 'n3'].every((id) => lastIndexOnDisk(story, id) > before);
    if (!(await story.waitForProgress(isCopied))) return;
    const term = story.leaderTerm();
    let hasCampaigned = false;
    story.on('send', ({ node, message }) => {
      hasCampaigned ||= node === 'n1' && (message as { method?: string }).method === 'RequestVote';
    });
    const cut = nemesis.partition(['n1'], ['n2', 'n3']);
    lostReplies.lift();
    const next = await story.waitForLeader({ among: ['n2', 'n3'], above: term });
    if (next === undefined) return;
    // As a candidate, n1 could depose the new leader during the write, which would need step A3.
    if (story.dice.chance(0.5) && !hasCampaigned) cut.end();
    await story.sleep(story.dice.between(0, 120));
    await story.askAppend('c2', next);
    story.witness('later', story.lastApplied(next) > before + 1);
    cut.end();
    // Before step A3, n1 replies only once it applies its entry. If its return causes an election,
    // that can take another write.
    if (!(await story.until(() => story.lastApplied('n1') > before, 300)))
      await story.askAppend('c2', (await story.waitForLeader()) ?? next);
    await waiting;
  },
});
