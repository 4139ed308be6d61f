import type { NodeId } from '#harness';
import {
  reachAgreement,
  parseReply,
  parseRequest,
  defineScenario,
  type RaftStory,
} from '#kit/lab3';

type Cause = 'trimming' | 'installing';

/**
 * Crashes a server during or just after its next save. If `cause` is 'installing', first waits for
 * the server to receive a snapshot.
 */
function crashAtSave(story: RaftStory, node: NodeId, cause: Cause): { disarm(): void } {
  const at = story.dice.pick(['save', 'durable'] as const);
  let armed = cause === 'trimming';
  if (cause === 'installing') {
    let term = 0;
    story.on('deliver', ({ node: to, message }) => {
      const request = to === node ? parseRequest(message) : undefined;
      if (request?.method !== 'InstallSnapshot') return;
      term = Math.max(term, request.args.term);
      armed = true;
    });
    story.on('send', ({ node: from, message }) => {
      // Cancel the crash if the server rejects the snapshot as stale, because its next save would
      // then be for an election.
      const answer = from === node ? parseReply(message) : undefined;
      if (answer?.method === 'InstallSnapshot' && answer.reply.term > term) armed = false;
    });
  }
  let done = false;
  const crash = (): void => {
    story.crash(node);
    story.witness(cause);
  };
  story.on(at, ({ node: saving }) => {
    if (done || !armed || saving !== node) return;
    done = true;
    if (at === 'durable') crash();
    else void story.sleep(story.dice.between(0.1, 0.9)).then(crash);
  });
  return { disarm: () => void (done = true) };
}

export default defineScenario({
  steps: ['D3'],
  points: 1,
  title: 'a crash while saving a snapshot leaves no gap in the log.',
  note: '15-raft-snapshots#a-crash-between-two-saves',
  cites: 'Raft §7',
  shape: 'story',
  witnesses: {
    trimming: 'a server crashed at the first save for a snapshot that it had taken',
    installing: 'a server crashed at the first save for a snapshot that it had received',
    torn: 'a crash interrupted one of those saves',
  },
  async run(story) {
    const { dice, nemesis, world } = story;
    story.on('torn', () => story.witness('torn'));
    const ids = story.startServers(3);
    for (const cause of dice.shuffled<Cause>([
      'trimming',
      'installing',
      'trimming',
      'installing',
    ])) {
      for (let n = dice.integer(2, 5); n > 0; n--) await reachAgreement(story);
      const leader = (await story.waitForLeader()) ?? 'n1';
      const victim = cause === 'trimming' ? dice.pick(ids) : dice.pick(story.otherServers(leader));
      story.note(`${victim} crashes during a save (${cause}).`);
      let trap: ReturnType<typeof crashAtSave>;
      if (cause === 'trimming') {
        await story.sleep(80);
        trap = crashAtSave(story, victim, cause);
        void story.takeSnapshot(victim);
      } else {
        const cut = nemesis.isolate(victim);
        const missed = dice.chance(0.5) ? dice.integer(2, 5) : dice.integer(9, 12);
        for (let n = missed; n > 0; n--) await reachAgreement(story, 2);
        await story.sleep(80);
        for (const id of story.otherServers(victim)) await story.takeSnapshot(id);
        trap = crashAtSave(story, victim, cause);
        cut.end();
      }
      await story.until(() => !story.isUp(victim), 1000);
      trap.disarm();
      await story.sleep(dice.between(10, 100));
      story.restart(victim);
      world.declareCalm();
      await reachAgreement(story);
    }
  },
});
