/** Counterexamples for notes/problems.md. Their IDs don't reveal which problem they solve. */
import type { Play } from '#kit';
import type { ProjectStory } from '#kit/lab7';
import { callWithout, definePlay, DETAILS, isNote, waitFor } from './define.ts';
import * as proposals from './proposals.ts';

const LAST_CALL = 'the last call';
const WITHOUT_MESSAGES = { hide: [...DETAILS, 'send', 'drop'] } as const;

const COUNTEREXAMPLE = {
  program: 'a program of plays/proposals.ts',
  isDecisive: isNote(LAST_CALL),
};

async function readLast(story: ProjectStory, node: string): Promise<void> {
  story.note(LAST_CALL);
  await waitFor(story, story.get(node, 'x'));
}

const thanks = definePlay({
  id: 'counterexample-a',
  step: 'A1',
  ...COUNTEREXAMPLE,
  opening:
    'The client n2 puts "tea" and then "jam". The network delays a duplicate of the first Put.',
  question: 'What is the final value on the server n1?',
  choices: ['jam', 'tea'],
  correct: 'tea',
  answer: '"tea": the server had forgotten the first call, so it executed the duplicate.',
  async run(story) {
    await story.startServers('register', 3, { program: proposals.startThankful });
    const copy = story.nemesis.holdCopy({ method: 'Put', kind: 'rpc' });
    await waitFor(story, story.put('n2', 'x', 'tea'));
    copy.lift();
    await waitFor(story, story.put('n2', 'x', 'jam'));
    copy.release();
    await story.sleep(10);
    await readLast(story, 'n1');
  },
});

const oneRound = definePlay({
  id: 'counterexample-e',
  step: 'A2',
  ...COUNTEREXAMPLE,
  opening: 'n1 puts "tea" and "jam", and n3 misses both. Then n3 puts "pie".',
  question: 'What does a get return?',
  choices: ['tea', 'jam', 'pie'],
  correct: 'jam',
  answer: '"jam", whose tag has timestamp 2. "pie" was written later, but has timestamp 1.',
  focus: WITHOUT_MESSAGES,
  async run(story) {
    await story.startServers('register', 3, { program: proposals.startOneRound });
    await callWithout(story, 'n3', () => story.put('n1', 'x', 'tea'));
    await callWithout(story, 'n3', () => story.put('n1', 'x', 'jam'));
    await waitFor(story, story.put('n3', 'x', 'pie'));
    await readLast(story, 'n2');
  },
});

const nextReply = definePlay({
  id: 'counterexample-b',
  step: 'A1',
  ...COUNTEREXAMPLE,
  opening: 'A reply to n1\'s heartbeat is delayed. Meanwhile, n2 takes over and writes "tea".',
  question: 'A get reaches n1 before the delayed reply does. What does the get return?',
  choices: ['tea', 'null', 'It gets no answer'],
  correct: 'null',
  answer: 'null. The reply shows only that n1 was the primary when n2 sent it, before the put.',
  async run(story) {
    const slow = story.nemesis.hold({ from: 'n2' });
    await story.startServers('register', 3, { program: proposals.startNextReply });
    await story.sleep(10);
    await waitFor(story, story.put('n2', 'x', 'tea'));
    await story.sleep(10);
    await Promise.all([readLast(story, 'n1'), story.sleep(10).then(() => slow.release())]);
  },
});

const gentleMove = definePlay({
  id: 'counterexample-c',
  step: 'A1',
  ...COUNTEREXAMPLE,
  opening: 'n1 migrates a key holding "tea" to n2, whose reply is lost. A client puts "jam" at n2.',
  question: 'Another client still has the old shard map. What does it get from n1?',
  choices: ['jam', 'tea', 'It gets no answer'],
  correct: 'tea',
  answer: '"tea". n1\'s copy hasn\'t changed, but n2 now has a newer one.',
  async run(story) {
    await story.startServers('register', 3, { program: proposals.startGentleMove });
    story.nemesis.drop({ from: 'n2' });
    await waitFor(story, story.put('n1', 'x', 'tea'));
    await story.sleep(25);
    await waitFor(story, story.put('n2', 'x', 'jam'));
    await story.sleep(5);
    await readLast(story, 'n1');
  },
});

const mostVotes = definePlay({
  id: 'counterexample-f',
  step: 'B2',
  ...COUNTEREXAMPLE,
  opening:
    'n1 and n4 accept "tea" in ballot 1. n2, n3 and n5 promise ballot 2 and accept "jam". ' +
    'Ballot 3 gets promises from n1, n3 and n4.',
  question: 'Which value does ballot 3 decide?',
  choices: ['tea', 'jam', 'pie'],
  correct: 'tea',
  answer: '"tea", by two votes to one. But "jam" was already chosen, and n2 has returned it.',
  focus: WITHOUT_MESSAGES,
  async run(story) {
    const { nemesis } = story;
    await story.startServers('consensus', 5, { program: proposals.startMostVotes });
    for (const to of ['n2', 'n3', 'n5'])
      nemesis.drop({ from: 'n1', to, kind: 'rpc', method: 'Accept' });
    await story.within(25, story.propose('n1', 'x', 'tea'));
    for (const to of ['n1', 'n4']) nemesis.drop({ from: 'n2', to });
    await waitFor(story, story.propose('n2', 'x', 'jam'));
    for (const to of ['n2', 'n5']) nemesis.drop({ from: 'n3', to });
    story.note(LAST_CALL);
    await waitFor(story, story.propose('n3', 'x', 'pie'));
  },
});

const askPeers = definePlay({
  id: 'counterexample-d',
  step: 'B1',
  ...COUNTEREXAMPLE,
  opening:
    "n1 is the coordinator. Both participants vote yes, but n3's vote is lost, and so is the " +
    'decision.',
  question: 'n1 has aborted. What does n2 decide, after it has asked n3?',
  choices: ['abort', 'commit', 'It blocks'],
  correct: 'commit',
  answer: 'n2 commits. Both participants voted yes, but the coordinator missed a vote.',
  async run(story) {
    await story.startServers('consensus', 3, { program: proposals.startAskPeers });
    story.nemesis.drop({ from: 'n3', to: 'n1' });
    story.nemesis.drop({ method: 'Decision' });
    await waitFor(story, story.propose('n1', 'x', 'abort'));
    story.note(LAST_CALL);
    await waitFor(story, story.propose('n2', 'x', 'commit'));
  },
});

export const problems: readonly Play[] = [
  thanks,
  nextReply,
  gentleMove,
  askPeers,
  oneRound,
  mostVotes,
];
