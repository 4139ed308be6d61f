/** Note 28: Paxos on three servers. Ballot 13 is n3's round 1. */
import type { Intervention, NodeId } from '#harness';
import type { Play } from '#kit';
import type { ProjectStory } from '#kit/lab7';
import { callWithout, definePlay, DETAILS, isNote, isSendBetween } from './define.ts';

/** n1 and n3 never hear from each other, so everything depends on n2. */
const THROUGH_N2 = [...DETAILS, isSendBetween('n1', 'n3')];

async function proposeInTurn(story: ProjectStory): Promise<void> {
  await story.startServers('consensus', 3);
  story.nemesis.drop({ kind: 'Decided' });
  await callWithout(story, 'n3', () => story.propose('n1', 'x', 'red'));
  story.kill('n1');
  story.note('a client proposes "blue" at n3');
  await callWithout(story, 'n1', () => story.propose('n3', 'x', 'blue'));
}

const paxos = definePlay({
  id: 'paxos',
  step: 'B4',
  opening:
    'A client proposes "red" at n1, and n3 misses every message. n1 answers, and dies before ' +
    'any other server has learned the decision.',
  question: 'No surviving server knows that "red" was decided. What does n3 answer?',
  choices: ['blue', 'red', 'Nothing, without n1'],
  correct: 'red',
  isDecisive: isNote('a client proposes'),
  answer:
    'n3 answers "red". n2\'s promise reports that value, so n3 proposes "red" instead of its own ' +
    'value.',
  focus: { hide: THROUGH_N2 },
  run: proposeInTurn,
});

const ignoredValue = definePlay({
  id: 'ignored-value',
  step: 'B2',
  misreading: 'ignores-accepted',
  opening:
    'In this version, a proposer ignores the values in promises and always proposes its own. n1 ' +
    'answers "red" and dies. Only one of the two promises that n3 will get reports "red".',
  question: 'n2 has accepted "red". What does it do when n3 asks it to accept "blue"?',
  choices: ['It accepts', 'It refuses', 'It does not reply'],
  correct: 'It accepts',
  isDecisive: isNote('a client proposes'),
  answer:
    'n2 accepts, because an acceptor checks only the ballot. Preserving a chosen value is the ' +
    'proposer\'s job, and n3 couldn\'t tell whether the unreachable n1 had also accepted "red".',
  focus: { hide: [...THROUGH_N2, 'durable'] },
  run: proposeInTurn,
});

/** Delivers the held Accept, and stops holding later ones. */
function deliver(held: Intervention): void {
  held.lift();
  held.release();
}

/** Resolves when the server finishes phase 1. Its Accept is held until `deliver` is called. */
async function holdAccept(story: ProjectStory, from: NodeId): Promise<Intervention> {
  const held = story.nemesis.hold({ from, to: 'n2', method: 'Accept' });
  await story.until(() => held.count > 0, 1000);
  return held;
}

/** n1 and then n3 get a promise from n2. Neither Accept has arrived yet. */
async function prepareBoth(story: ProjectStory): Promise<[Intervention, Intervention]> {
  await story.startServers('consensus', 3);
  story.nemesis.drop({ from: ['n1', 'n3'], to: ['n1', 'n3'] });
  void story.propose('n1', 'x', 'red');
  const first = await holdAccept(story, 'n1');
  void story.propose('n3', 'x', 'blue');
  return [first, await holdAccept(story, 'n3')];
}

const duel = definePlay({
  id: 'duel',
  step: 'B4',
  opening:
    'n1 proposes "red", and n3 proposes "blue". Both can reach n2, but not each other. The ' +
    'network delays each Accept until the other proposer has received a new promise.',
  question: 'If the network keeps doing this, when is a value chosen?',
  choices: ['With the next Accept', 'Never', 'When n1 gives up'],
  correct: 'Never',
  isDecisive: isNote('each Accept'),
  answer:
    'Never: each new promise makes n2 reject the next Accept. But no server has returned a ' +
    'wrong result, and the first Accept to arrive in time would end the livelock.',
  focus: { hide: [...THROUGH_N2, 'durable', 'repeat'] },
  async run(story) {
    const [first, second] = await prepareBoth(story);
    if (second.count > 0) story.note('each Accept arrives too late');
    deliver(first);
    const third = await holdAccept(story, 'n1');
    deliver(second);
    await holdAccept(story, 'n3');
    deliver(third);
    await story.sleep(8);
  },
});

const forgottenPromise = definePlay({
  id: 'forgotten-promise',
  step: 'B6',
  misreading: 'promise-not-saved',
  opening:
    "In this version, an acceptor doesn't save its promises. n2 promises ballot 11 to n1 and " +
    'ballot 13 to n3, and then restarts while both Accepts are in flight.',
  question: 'The Accept for ballot 11 arrives, followed by the one for 13. Which does n2 accept?',
  choices: ['Only 11', 'Only 13', 'Both'],
  correct: 'Both',
  isDecisive: isNote('the Accepts arrive'),
  answer:
    'Both. n2 told n3 that it had accepted nothing and would reject ballot 11. n3 relied on ' +
    'that promise, but n2 lost it in the restart.',
  focus: { hide: [...THROUGH_N2, 'durable'] },
  async run(story) {
    const accepts = await prepareBoth(story);
    await story.restart('n2');
    story.note('the Accepts arrive');
    for (const accept of accepts) {
      deliver(accept);
      await story.sleep(20);
    }
  },
});

export const ballots: readonly Play[] = [paxos, ignoredValue, duel, forgottenPromise];
