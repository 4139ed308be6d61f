import {
  delayReplies,
  parseReply,
  defineScenario,
  startTraffic,
  waitsForWitnesses,
  witnessApplied,
} from '#kit/lab3';

const BUSY = 1300;
/** A reply is late if it is overtaken by the reply to a request more than this many calls later. */
const LATE = 20;

export default defineScenario({
  steps: ['B3', 'B4'],
  points: 1,
  title: 'servers agree despite lost messages and delayed replies.',
  note: '12-raft-log#stale-messages',
  shape: 'swarm',
  seeds: 10,
  witnesses: {
    late: 'a reply arrived after the reply to a much later call',
    applied: 'all servers applied ten commands',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const newestCall = new Map<string, number>();
    story.on('deliver', ({ node, from, message }) => {
      const call = parseReply(message)?.call;
      if (call === undefined) return;
      const before = newestCall.get(`${from} ${node}`) ?? call;
      story.witness('late', call < before - LATE);
      newestCall.set(`${from} ${node}`, Math.max(call, before));
    });
    story.startServers(dice.pick([3, 5]));
    nemesis.makeUnreliable();
    delayReplies(story);
    const clients = startTraffic(story, { gap: dice.between(50, 150) });
    await story.sleep(BUSY);
    if (waitsForWitnesses(story)) await story.until(() => story.isApplied(10), 4 * BUSY);
    clients.stop();
    witnessApplied(story, 'applied', 10);
  },
});
