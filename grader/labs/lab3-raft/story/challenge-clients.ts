/** Clients of part E that ask any server, at any moment, for anything that the contract allows. */
import type { Dice, Millis, NodeId } from '#harness';
import { followRun, type RunFollower } from '../../../kit/wide/index.ts';
import { readFrom, transferLeadership } from './challenges.ts';
import type { RaftStory } from './raft-story.ts';
import { isFromLeader, messageTerm } from './wire.ts';

/** Makes one more request to a server, such as a leader that has just been cut off. */
export type AskServer = (id: NodeId) => void;

type ClientOptions = { readonly for: Millis; readonly gap: Millis };

/** Asks mostly the leader, but also former leaders and followers, and each new leader very soon. */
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

/** Reads, sometimes two that overlap. `onAnswer` is called for each read that gets a value. */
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

/** Mostly a permitted change, in any order; sometimes one of two servers, or of none. */
function drawChange(story: RaftStory, dice: Dice, from: readonly NodeId[], at: NodeId): NodeId[] {
  let servers = [...from];
  for (let steps = dice.pick([1, 1, 1, 1, 1, 1, 2, 0]); steps > 0; steps--) {
    const outside = story.serverIds.filter((id) => !servers.includes(id));
    const one = servers.length <= 2 ? dice.pick(outside) : dice.pick([at, ...story.serverIds]);
    servers = servers.includes(one) ? servers.filter((id) => id !== one) : [...servers, one];
  }
  return dice.shuffled(servers);
}

/** Asks for configurations of two servers or more. Some changes build on an unfinished one. */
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
