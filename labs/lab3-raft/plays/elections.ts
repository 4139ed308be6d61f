/** Part A: elections. */
import { isNote, type Play } from '#kit';
import { matchRequests } from '#kit/lab3';
import { isRequest, isReplyReceived, ONE_WAY_LATENCY, definePlay } from './define.ts';

const election = definePlay({
  id: 'election',
  step: 'A2',
  opening:
    'Three servers start. None of them is the leader yet, and none has been chosen in ' +
    'advance.',
  question: 'One server has requested votes. Which of the next messages makes it the leader?',
  choices: [
    'The first vote that comes back',
    'The second vote that comes back',
    'The first heartbeat',
  ],
  correct: 'The first vote that comes back',
  isDecisive: isReplyReceived('RequestVote'),
  focus: { hide: ['save'] },
  answer:
    'The first vote that comes back. Together with its own vote, the server now has two of ' +
    'three, which is a majority. It sends heartbeats to the others immediately. The second vote ' +
    'changes nothing.',
  async run(story) {
    story.startServers(3);
    await story.waitForLeader();
    await story.sleep(3 * ONE_WAY_LATENCY);
  },
});

const leaderCrash = definePlay({
  id: 'leader-crash',
  step: 'A2',
  opening: 'One of three servers is the leader. It crashes and stays down.',
  question:
    'How long will the cluster be without a leader? Will the other servers notice the crash?',
  choices: [
    'Not at all: the others notice the crash',
    'About 250 to 500 ms, until a timer expires',
    'Until the old leader is back',
  ],
  correct: 'About 250 to 500 ms, until a timer expires',
  isAboutReference: true,
  isDecisive: isNote('The leader has crashed'),
  focus: { hide: ['save', 'deliver'] },
  answer:
    'Each follower has picked a random election timeout of 250 to 500 ms. The one whose ' +
    'timeout expires first requests a vote, and gets it after a round trip and a save. ' +
    'Neither follower detects the crash itself, only the missing heartbeats.',
  async run(story) {
    story.startServers(3);
    const leader = (await story.waitForLeader()) ?? 'n1';
    await story.sleep(3 * ONE_WAY_LATENCY);
    story.crash(leader);
    story.note('The leader has crashed.');
    const crashedAt = story.now();
    const next = await story.waitForLeader({ above: story.highestTerm() });
    const waited = Math.round(story.now() - crashedAt);
    story.note(next ? `${next} leads, ${waited} ms after the crash.` : 'Nobody leads.');
    await story.sleep(ONE_WAY_LATENCY);
  },
});

const splitVote = definePlay({
  id: 'split-vote',
  step: 'A2',
  opening:
    'n3 is down, so n1 and n2 need each other’s vote. The network delays their first ' +
    'requests until both have become candidates.',
  question: 'Each has asked the other for its vote in term 1. Who will lead term 1?',
  choices: ['n1', 'n2', 'Nobody'],
  correct: 'Nobody',
  isDecisive: (event) => event.type === 'deliver',
  focus: { hide: ['save', (event) => event.type === 'send' && event.to === 'n3'] },
  answer:
    'Nobody. Each server has voted for itself, and has only one vote per term. Term 1 ' +
    'ends without a leader, which is harmless. Both servers pick a new random timeout, ' +
    'and the one with the shorter timeout requests votes first in term 2.',
  async run(story) {
    story.startServers(3);
    story.crash('n3');
    const held = story.nemesis.hold(matchRequests('RequestVote'));
    const asked = new Set<string>();
    story.on('send', (event) => {
      if (isRequest('RequestVote')(event)) asked.add(event.node);
    });
    await story.until(() => asked.size === 2);
    await story.sleep(ONE_WAY_LATENCY);
    held.lift();
    held.release();
    await story.waitForLeader();
    await story.sleep(ONE_WAY_LATENCY);
  },
});

const oneTimeout = definePlay({
  id: 'one-timeout',
  step: 'A2',
  misreading: 're-08-one-timeout-for-all',
  opening:
    'Three servers start, and all of them have the same election timeout. Each message takes 5 ' +
    'ms, as in all plays.',
  question: 'All three have asked for votes. Who will lead term 1, and who will lead term 2?',
  choices: [
    'One of them leads term 1',
    'Nobody leads term 1, and one of them leads term 2',
    'Nobody leads either term',
  ],
  correct: 'Nobody leads either term',
  isDecisive: isReplyReceived('RequestVote'),
  focus: { hide: ['save', 'deliver'] },
  answer:
    'Nobody leads either term. All three servers started at the same moment, and equal ' +
    'timeouts keep them in lockstep. On a real network, varying delays would eventually ' +
    'break the tie, but nothing in this program does.',
  async run(story) {
    story.startServers(3);
    await story.sleep(520);
  },
});

const oldLeader = definePlay({
  id: 'old-leader',
  step: 'A3',
  opening:
    'One of three servers is the leader of term 1. It is paused for a while, and all ' +
    'messages to it are lost. Unlike after a crash, it then resumes where it left off.',
  question:
    'The old leader resumes, believing that it is still the leader. What happens to its ' +
    'first heartbeat?',
  choices: [
    'The others follow it again',
    'They refuse it, and it learns that it no longer leads',
    'They ignore it',
  ],
  correct: 'They refuse it, and it learns that it no longer leads',
  isDecisive: (event) => event.type === 'resume',
  focus: { from: ({ type }) => type === 'pause', hide: ['save'] },
  answer:
    'The other servers reject the heartbeat, and their replies carry the newer term. The ' +
    'old leader learns that it has been deposed, and becomes a follower. It doesn’t need ' +
    'to know how long it was paused: the term number is enough.',
  async run(story) {
    story.startServers(3);
    const leader = (await story.waitForLeader()) ?? 'n1';
    await story.sleep(3 * ONE_WAY_LATENCY);
    const pause = story.nemesis.pause(leader);
    const lost = story.nemesis.drop({ to: leader });
    await story.waitForLeader({ above: story.highestTerm() });
    await story.sleep(2 * ONE_WAY_LATENCY + 2);
    lost.lift();
    pause.end();
    await story.sleep(4 * ONE_WAY_LATENCY);
  },
});

export const elections: readonly Play[] = [election, leaderCrash, splitVote, oneTimeout, oldLeader];
