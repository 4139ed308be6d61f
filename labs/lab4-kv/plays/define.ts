/** Helpers shared by this lab's plays. */
import type { NodeId, TraceEvent } from '#harness';
import { ONE_WAY_LATENCY, createPlay, isNote, type Play, type PlayDefinition } from '#kit';
import { parseClientReply, parseClientRequest, type KvStory } from '#kit/lab4';
import type { ClientRequestReply, Operation } from '../types.ts';

export { ONE_WAY_LATENCY, isNote };

export const definePlay = (play: PlayDefinition<KvStory>): Play => createPlay(play);

/** Matches a server sending the given kind of reply to a client. */
export const isReplySent =
  (such: (reply: ClientRequestReply, from: NodeId) => boolean = () => true) =>
  (event: TraceEvent): boolean => {
    const reply = event.type === 'send' ? parseClientReply(event.message) : undefined;
    return event.type === 'send' && reply !== undefined && such(reply.reply, event.node);
  };

/** Matches a server receiving the given kind of request from a client. */
export const isRequestReceived =
  (such: (operation: Operation, at: NodeId) => boolean = () => true) =>
  (event: TraceEvent): boolean => {
    const request = event.type === 'deliver' ? parseClientRequest(event.message) : undefined;
    return (
      event.type === 'deliver' && request !== undefined && such(request.args.operation, event.node)
    );
  };

/** Starts three servers and the given clients, and waits for a leader. */
export async function startWithLeader(
  story: KvStory,
  clients: readonly NodeId[] = ['c1'],
  startServers = (): unknown => story.startServers(3),
): Promise<NodeId> {
  startServers();
  const leader = (await story.waitForLeader()) ?? 'n1';
  story.startClients(clients);
  await story.sleep(3 * ONE_WAY_LATENCY);
  return leader;
}

/**
 * Pauses the leader and drops the messages sent to it. The other servers elect a new leader, and
 * the old one resumes without knowing that it was deposed.
 */
export async function pauseLeader(
  story: KvStory,
  leader: NodeId,
): Promise<{ readonly successor: NodeId; readonly resume: () => void }> {
  const pause = story.nemesis.pause(leader);
  const lost = story.nemesis.drop({ from: story.otherServers(leader), to: leader });
  const successor = await story.waitForLeader({ above: story.leaderTerm() });
  await story.sleep(2 * ONE_WAY_LATENCY);
  return {
    successor: successor ?? leader,
    resume() {
      lost.lift();
      pause.end();
    },
  };
}
