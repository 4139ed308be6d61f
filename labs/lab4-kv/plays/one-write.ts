/** Note 18: what happens to one write. */
import type { TraceEvent } from '#harness';
import type { Play } from '#kit';
import { parseRequest } from '#kit/lab3';
import { definePlay, startWithLeader } from './define.ts';

/** A follower receives an entry. */
function isEntryReceived(event: TraceEvent): boolean {
  const request = event.type === 'deliver' ? parseRequest(event.message) : undefined;
  return request?.method === 'AppendEntries' && request.args.entries.length > 0;
}

const onePut = definePlay({
  id: 'one-put',
  step: 'A2',
  opening: 'One of three servers is the leader. A client, c1, asks it to set the key x to v1.',
  question:
    'The leader has saved the put and sent it to the other two servers. Which message tells the ' +
    'leader that the write can no longer be lost? What will the leader then reply to c1?',
  choices: [
    'The first "ok" from a follower',
    'The second "ok" from a follower',
    'The next heartbeat',
  ],
  correct: 'The first "ok" from a follower',
  isDecisive: isEntryReceived,
  focus: { from: ({ type }) => type === 'invoke', hide: ['save'] },
  answer:
    'The first "ok" from a follower tells the leader that the write is on two of three disks. ' +
    'The leader applies the write and replies "found nothing", because x was empty. c1 doesn\'t ' +
    'wait for the third server. The followers learn from the next heartbeat that they may apply ' +
    'the write too.',
  async run(story) {
    const leader = await startWithLeader(story);
    await story.askPut('c1', leader);
    await story.sleep(40);
  },
});

export const oneWrite: readonly Play[] = [onePut];
