import {
  parseReply,
  defineScenario,
  startTraffic,
  planTriggeredFaults,
  replaceLeader,
  waitsForWitnesses,
  type RaftStory,
} from '#kit/lab3';

const BUSY = 1500;

/** Causes an election, and crashes the first server that grants its vote. */
async function crashVoter(story: RaftStory): Promise<void> {
  let isArmed = true;
  story.on('send', ({ node, message }) => {
    const reply = parseReply(message);
    if (!isArmed || reply?.method !== 'RequestVote' || !reply.reply.voteGranted) return;
    isArmed = false;
    void story.sleep(0.5).then(() => story.nemesis.crash(node, { for: 30 }));
  });
  await replaceLeader(story);
  isArmed = false;
}

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'a crash never undoes a vote or an entry that a server has acknowledged.',
  note: '14-raft-persistence#save-before-you-reply',
  shape: 'swarm',
  witnesses: {
    voter: 'a server crashed within a millisecond after it had granted a vote',
    follower: 'a server crashed within a millisecond after it had accepted entries',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const lastReplies = new Map<string, { at: number; what: 'voter' | 'follower' }>();
    story.on('send', ({ node, message, at }) => {
      const reply = parseReply(message);
      if (reply?.method === 'RequestVote' && reply.reply.voteGranted)
        lastReplies.set(node, { at, what: 'voter' });
      if (reply?.method === 'AppendEntries' && reply.reply.success)
        lastReplies.set(node, { at, what: 'follower' });
    });
    story.on('crash', ({ node, at }) => {
      const last = lastReplies.get(node);
      if (last && at - last.at <= 1) story.witness(last.what);
    });
    story.startServers(3);
    nemesis.setDials({ loss: dice.between(0, 0.2), duplication: dice.between(0, 0.05) });
    const clients = startTraffic(story, { gap: 70 });
    for (let wave = 0; wave < 4; wave++) {
      planTriggeredFaults(story, 5);
      await story.sleep(BUSY / 4);
    }
    clients.stop();
    if (waitsForWitnesses(story) && !story.witnessed.has('voter')) await crashVoter(story);
  },
});
