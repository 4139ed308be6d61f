import type { AppendEntriesArgs } from '../../../../labs/lab3-raft/types.ts';
import { MAX_POLLING_TIME } from '../rules/wire/wire.ts';
import { lastIndexOnDisk } from './disks.ts';
import type { RaftStory } from './raft-story.ts';
import { keepLeading } from './waits.ts';
import { parseReply, parseRequest } from './wire.ts';

/**
 * A follower that polls shows its `commitIndex` only when it next applies, and the next message
 * could repair a wrong one first. The returned function waits for that poll if n1 may have
 * committed something. It returns immediately as long as n1 has always applied right away.
 */
export function createPauseForApplier(story: RaftStory): () => Promise<unknown> | undefined {
  const requests = new Map<number, AppendEntriesArgs>();
  let lastAccepted: AppendEntriesArgs | undefined;
  let isPolling = false;

  story.on('deliver', ({ message }) => {
    const request = parseRequest(message);
    if (request?.method === 'AppendEntries') requests.set(request.call, request.args);
  });
  story.on('send', ({ node, message }) => {
    const sent = node === 'n1' ? parseReply(message) : undefined;
    if (sent?.method === 'AppendEntries' && sent.reply.success)
      lastAccepted = requests.get(sent.call);
  });

  return () => {
    const args = lastAccepted;
    if (!args) return undefined;
    const { leaderId, leaderCommit, prevLogIndex, entries } = args;
    const applied = story.lastApplied('n1');
    isPolling ||= applied < Math.min(leaderCommit, prevLogIndex + entries.length);
    if (!isPolling || applied >= Math.min(leaderCommit, lastIndexOnDisk(story, 'n1')))
      return undefined;
    const poll = story.until(() => story.lastApplied('n1') > applied, MAX_POLLING_TIME);
    return keepLeading(story, poll, () => void story.puppet(leaderId).appendEntries('n1', args));
  };
}
