/**
 * Note 08: what can happen while a candidate waits for a reply. These programs are not complete
 * Rafts.
 */
import type { Millis, NodeId } from '#harness';
import type { Play } from '#kit';
import type { RaftEnv, RequestVoteArgs, RequestVoteReply, Term } from '../types.ts';
import { isReplyReceived, ONE_WAY_LATENCY, definePlay, startProgram } from './define.ts';
import { forgetfulVoter } from './voters.ts';

const program = 'the program of plays/candidates.ts';

const createVoteRequest = (candidateId: NodeId, term: Term): RequestVoteArgs => ({
  term,
  candidateId,
  lastLogIndex: 0,
  lastLogTerm: 0,
});

// #region late
/** Starts two elections, and counts each yes that arrives. */
function lateCandidate(env: RaftEnv): void {
  let currentTerm: Term = 0;
  let votes = new Set<NodeId>();
  const ask = async (peer: NodeId): Promise<void> => {
    const reply = await env.rpc.call(peer, 'RequestVote', createVoteRequest(env.id, currentTerm));
    if (reply?.voteGranted) votes.add(peer);
    if (votes.size === 2) env.trace(`I lead term ${currentTerm}`);
  };
  env.spawn('campaigns', async () => {
    for (const pause of [10, 40]) {
      await env.sleep(pause);
      currentTerm += 1;
      votes = new Set([env.id]);
      env.disk.save({ currentTerm, votedFor: env.id });
      for (const peer of ['n2', 'n3']) env.spawn('ask', () => ask(peer));
    }
  });
}
// #endregion late

/** Starts one election in term 2, and votes only for itself. */
function rival(env: RaftEnv, after: Millis): void {
  const no: RequestVoteReply = { term: 2, voteGranted: false };
  env.spawn('campaign', async () => {
    await env.sleep(after);
    env.disk.save({ currentTerm: 2, votedFor: env.id });
    env.rpc.handle('RequestVote', () => no);
    const reply = await env.rpc.call('n2', 'RequestVote', createVoteRequest(env.id, 2));
    if (reply?.voteGranted) env.trace('I lead term 2');
  });
}

const lateVote = definePlay({
  id: 'late-vote',
  step: 'A1',
  program,
  opening:
    'n1 starts an election in term 1. Its request to n3 is lost, and n2’s vote is ' +
    'delayed. Then n3 starts an election in term 2 and wins it with n2’s vote. Finally, ' +
    'n1 also starts an election in term 2.',
  question:
    'n2 refuses to vote for n1 in term 2. Now n2’s delayed vote from term 1 arrives. What ' +
    'does n1 do?',
  choices: [
    'It becomes a second leader of term 2',
    'It ignores the vote',
    'It starts another election',
  ],
  correct: 'It becomes a second leader of term 2',
  isDecisive: isReplyReceived(
    'RequestVote',
    ({ voteGranted }, node) => voteGranted && node === 'n1',
  ),
  answer:
    'n1 becomes a second leader of term 2. While it was waiting for the reply, it became ' +
    'a candidate in a new term, and the code after its await doesn’t check for that. n2 ' +
    'behaved correctly: it voted once in each term.',
  async run(story) {
    startProgram(story, 'n1', lateCandidate);
    startProgram(story, 'n2', forgetfulVoter);
    startProgram(story, 'n3', (env) => rival(env, 25));
    story.nemesis.drop({ from: 'n1', to: 'n3', times: 1 });
    story.nemesis.delay({ from: 'n2', to: 'n1', times: 1 }, 12 * ONE_WAY_LATENCY);
    await story.sleep(100);
  },
});

export const candidates: readonly Play[] = [lateVote];
