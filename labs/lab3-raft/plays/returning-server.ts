/** Note 23: a follower returns from a partition, without and with pre-vote. */
import type { NodeId, TraceEvent } from '#harness';
import { isNote, type Play } from '#kit';
import { parsePreVote, type RaftStory, type ServerOptions } from '#kit/lab3';
import { ONE_WAY_LATENCY, definePlay, isReplySent, isRequest } from './define.ts';

/** Time in ms for the timers that `makeLeader` has slowed down to run out. */
const SETTLING = 2500;
/** Time in ms for which n3 is cut off. */
const AWAY = 1000;
/** Time in ms for a heartbeat to be sent and answered. */
const HEARTBEAT = 50 + 3 * ONE_WAY_LATENCY;

const termOnDisk = (story: RaftStory, id: NodeId): number =>
  Number(story.world.cellsOnDisk(id)['currentTerm'] ?? 0);

async function leaveAndReturn(story: RaftStory, options: ServerOptions): Promise<void> {
  story.startServers(3, options);
  await story.makeLeader('n1');
  await story.sleep(SETTLING);
  story.note(`n3 is cut off. The leader is ${story.leader()}, in term ${story.leaderTerm()}.`);
  const partition = story.nemesis.isolate('n3');
  await story.commit('x1', ['n1', 'n2'], AWAY);
  await story.sleep(AWAY);
  partition.end();
  story.note(`n3 is back, in term ${termOnDisk(story, 'n3')}.`);
  await story.sleep(HEARTBEAT);
  const leader = story.leader();
  story.note(leader ? `Now ${leader} leads term ${story.leaderTerm()}.` : 'Now nobody leads.');
  if (!leader && (await story.waitForLeader()))
    story.note(`${story.leader()} is elected in term ${story.leaderTerm()}.`);
}

const isCanvass = (event: TraceEvent): boolean =>
  isRequest('RequestVote')(event) ||
  (event.type === 'send' && parsePreVote(event.message) !== undefined);

/** Shows n3's requests to n1, and the messages between the two once n3 is back. */
const N3_AND_N1: Play['focus'] = {
  from: isNote('n3 is cut off'),
  until: isNote('Now '),
  hide: ['send', 'save', 'fault', 'invoke', 'return', 'probe'],
  keep: [
    (event) => event.type === 'send' && event.to === 'n1' && isCanvass(event),
    (event) => event.type === 'deliver' && event.node === 'n3',
    (event) => event.type === 'send' && event.node === 'n3' && isReplySent('AppendEntries')(event),
  ],
};

const disruptiveServer = definePlay({
  id: 'disruptive-server',
  step: 'B3',
  opening:
    'n1 leads. n3 is cut off for a second and keeps starting elections, while n1 and n2 commit ' +
    'x1. Then n3 returns.',
  question: 'n3 is missing a committed entry, so it can’t win an election. What happens to n1?',
  choices: ['It keeps leading', 'It steps down, and nobody leads', 'It follows n3'],
  correct: 'It steps down, and nobody leads',
  isDecisive: isNote('n3 is back'),
  focus: N3_AND_N1,
  answer:
    'n1 steps down. n3 gets no vote, but each of its requests and replies carries a newer term, ' +
    'which n1 must adopt. Nothing is lost, but the cluster accepts no command until the next ' +
    'election is over. The play pre-vote repeats this run with the remedy.',
  run: (story) => leaveAndReturn(story, {}),
});

const preVote = definePlay({
  id: 'pre-vote',
  step: 'E1',
  opening:
    'This is the run of disruptive-server again, but now all servers use pre-vote. n3 is cut ' +
    'off for a second, and keeps timing out.',
  question: 'Which term will n3 be in when it returns, and what happens to n1?',
  choices: [
    'A newer term, so n1 steps down',
    'A newer term, but n1 ignores it',
    'The same term as n1, which keeps leading',
  ],
  correct: 'The same term as n1, which keeps leading',
  isDecisive: isNote('n3 is back'),
  focus: N3_AND_N1,
  answer:
    'n3 is still in n1’s term. A pre-vote only names the term that n3 would run in, and no ' +
    'majority answered, so n3 saved nothing and started no election. When it returns, it ' +
    'accepts n1’s entries and catches up.',
  run: (story) => leaveAndReturn(story, { preVote: true }),
});

export const returningServers: readonly Play[] = [disruptiveServer, preVote];
