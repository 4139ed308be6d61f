/**
 * Voters with one mistake each. They only vote, so they aren't complete Rafts. The rules of A1
 * catch their mistakes; the rules of later steps would stop the run too early.
 */
import type { NodeId } from '#harness';
import type { Play } from '#kit';
import type { RaftStory } from '#kit/lab3';
import type { RaftEnv, RequestVoteArgs, Term } from '../types.ts';
import { isReplySent, definePlay, startProgram } from './define.ts';

const program = 'the program of plays/voters.ts';

// #region generous
/** Votes for every candidate that asks, unless its term is an old one. */
function generousVoter(env: RaftEnv): void {
  let currentTerm: Term = 0;
  env.rpc.handle('RequestVote', ({ term }) => {
    currentTerm = Math.max(currentTerm, term);
    return { term: currentTerm, voteGranted: term === currentTerm };
  });
}
// #endregion generous

// #region forgetful
/** Votes once in each term, as it should, but remembers its vote only in a variable. */
export function forgetfulVoter(env: RaftEnv): void {
  let currentTerm: Term = 0;
  let votedFor: NodeId | null = null;
  env.rpc.handle('RequestVote', ({ term, candidateId }) => {
    if (term > currentTerm) [currentTerm, votedFor] = [term, null];
    const voteGranted = term === currentTerm && (votedFor ?? candidateId) === candidateId;
    if (voteGranted) votedFor = candidateId;
    return { term: currentTerm, voteGranted };
  });
}
// #endregion forgetful

/** Requests n2's vote once, after a delay in ms. With its own vote, that is two of three. */
function candidate(env: RaftEnv, after: number): void {
  const args: RequestVoteArgs = {
    term: 1,
    candidateId: env.id,
    lastLogIndex: 0,
    lastLogTerm: 0,
  };
  env.spawn('campaign', async () => {
    await env.sleep(after);
    env.disk.save({ currentTerm: 1, votedFor: env.id });
    const reply = await env.rpc.call('n2', 'RequestVote', args);
    if (reply?.voteGranted) env.trace('I lead term 1');
  });
}

/** n1 and n3 are both candidates in term 1, and n2 has the deciding vote. */
function twoCandidates(story: RaftStory, voter: (env: RaftEnv) => void, second: number): void {
  startProgram(story, 'n1', (env) => candidate(env, 10));
  startProgram(story, 'n2', voter);
  startProgram(story, 'n3', (env) => candidate(env, second));
}

const twoVotes = definePlay({
  id: 'two-votes',
  step: 'A1',
  program,
  opening: 'n1 and n3 are both candidates in term 1. n2 votes for every candidate that asks.',
  question: 'n2 has voted for n1, and now n3 requests its vote. How many servers will lead term 1?',
  choices: ['None', 'One', 'Two'],
  correct: 'Two',
  isDecisive: isReplySent('RequestVote', (_reply, to) => to === 'n3'),
  answer:
    'Two. n1 is already a leader, and this vote makes n3 a leader too. Each has its own ' +
    'vote and n2’s, which is a majority of three. Any two majorities share a server, so ' +
    'elections are safe only if no server votes twice in a term.',
  async run(story) {
    twoCandidates(story, generousVoter, 15);
    await story.sleep(50);
  },
});

const forgottenVote = definePlay({
  id: 'forgotten-vote',
  step: 'A1',
  program,
  opening:
    'n1 and n3 are both candidates in term 1. n2 votes once per term, but keeps its vote ' +
    'only in memory. After voting, it crashes and restarts.',
  question: 'n3 asks n2 for its vote. What does n2 know about term 1?',
  choices: ['That it has voted for n1', 'That it has voted, but not for which server', 'Nothing'],
  correct: 'Nothing',
  isDecisive: isReplySent('RequestVote', (_reply, to) => to === 'n3'),
  answer:
    'Nothing: the crash erased n2’s memory, so it votes a second time in term 1. A vote ' +
    'must hold for the whole term, even if the server crashes and restarts.',
  async run(story) {
    twoCandidates(story, forgetfulVoter, 40);
    await story.sleep(25);
    story.nemesis.crash('n2', { for: 10 });
    await story.sleep(50);
  },
});

export const voters: readonly Play[] = [twoVotes, forgottenVote];
