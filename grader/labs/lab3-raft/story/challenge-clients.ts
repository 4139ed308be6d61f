/** Part E's clients, which request reads, transfers and membership changes at random times. */
import type { Dice, Millis, NodeId } from '#harness';
import { followRun, type RunFollower } from '../../../kit/wide/index.ts';
import { readFrom, transferLeadership } from './challenges.ts';
import type { RaftStory } from './raft-story.ts';
import { isFromLeader, messageTerm } from './wire.ts';

/** Sends an extra request to a server, such as a leader that has just been partitioned. */
export type AskServer = (id: NodeId) => void;

type ClientOptions = { readonly for: Millis; readonly gap: Millis };

/**
 * Calls `ask` at random intervals to send a request to a server. The target is usually the leader,
 * and sometimes a former leader or a follower. Some new leaders also get a request right after
 * their election.
 */
function startAsking(
  story: RaftStory,
  options: ClientOptions,
  ask: (id: NodeId, run: RunFollower) => void,
): AskServer {
  const run = followRun(story, { for: options.for });
  const { dice } = run;
  const askIfUp: AskServer = (id) => {
    if (story.isUp(id)) ask(id, run);
  };
  const leaders: NodeId[] = [];
  run.onRise(
    'send',
    ({ message }) => (isFromLeader(message) ? messageTerm(message) : undefined),
    ({ node }) => {
      leaders.unshift(node);
      if (dice.chance(Math.min(0.5, 100 / options.gap))) run.soon(30, () => askIfUp(node));
    },
  );
  const askAny = (): void => {
    const any = dice.pick(story.serverIds);
    const [last = any, former = any] = leaders;
    askIfUp(dice.pick([last, last, former, any]));
    run.after(dice.between(0, 2 * options.gap), askAny);
  };
  run.after(dice.between(0, options.gap), askAny);
  return askIfUp;
}

/** Starts issuing reads, some of which overlap. Calls `onAnswer` for each successful read. */
export function startReads(
  story: RaftStory,
  options: ClientOptions & { readonly onAnswer?: () => void },
): AskServer {
  const read = (id: NodeId): void =>
    void readFrom(story, id).then((isAnswered) => isAnswered && options.onAnswer?.());
  return startAsking(story, options, (id, run) => {
    read(id);
    if (run.dice.chance(0.3)) run.soon(10, () => read(id));
  });
}

export const startTransfers = (story: RaftStory, options: ClientOptions): AskServer =>
  startAsking(story, options, (id, { dice }) =>
    transferLeadership(story, id, dice.pick(story.otherServers(id))),
  );

/**
 * Picks a new configuration, in random order. It usually differs from `from` by one server, but
 * sometimes by two or none, which the leader must reject.
 */
function drawChange(story: RaftStory, dice: Dice, from: readonly NodeId[], at: NodeId): NodeId[] {
  let servers = [...from];
  for (let steps = dice.pick([1, 1, 1, 1, 1, 1, 2, 0]); steps > 0; steps--) {
    const outside = story.serverIds.filter((id) => !servers.includes(id));
    const one = servers.length <= 2 ? dice.pick(outside) : dice.pick([at, ...story.serverIds]);
    servers = servers.includes(one) ? servers.filter((id) => id !== one) : [...servers, one];
  }
  return dice.shuffled(servers);
}

/**
 * Starts requesting random configurations of at least two servers. Some are based on a change that
 * may not have committed yet.
 */
export function startChanges(story: RaftStory, options: ClientOptions): AskServer {
  let lastAccepted: readonly NodeId[] | undefined;
  return startAsking(story, options, (id, { dice }) => {
    const from = lastAccepted && dice.chance(0.3) ? lastAccepted : story.members();
    const servers = drawChange(story, dice, from, id);
    void story
      .appendTo(id, 'changeServers', servers)
      .then((accepted) => accepted && (lastAccepted = servers));
  });
}
