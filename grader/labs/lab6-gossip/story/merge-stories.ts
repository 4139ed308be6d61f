/** Stories that are the same for a cart and for a register. */
import { isNthSeed } from '../../../kit/wide/index.ts';
import { healAndConverge } from './convergence.ts';
import type { GossipStory } from './gossip-story.ts';
import { setUpReplicas } from './setup.ts';

type Kind = 'add' | 'put';

const endWrite = (story: GossipStory, kind: Kind, node: string, key: string, text: string) =>
  kind === 'add' ? story.remove(node, key, text) : story.put(node, key, 'new');

/**
 * Starts three replicas. One of them may hear of the end of a write before it hears of the write.
 * @returns whether the write reached the replica that ended it
 */
export async function endBeforeArrival(story: GossipStory, kind: Kind): Promise<boolean> {
  const [a, b, c] = story.variesSetup
    ? await setUpReplicas(story, { replicas: 3 })
    : story.startReplicas(3);
  const key = kind === 'add' ? 'basket' : 'colour';
  story.partition([a], [c]);
  const cut = story.partition([b], [c]);
  await story[kind](a, key, 'old');
  const hasArrived = await story.untilShown(b, key, 'old');
  // What the second replica passes on by itself is lost by now.
  await story.sleep(story.dice.between(500, 1500));
  cut.end();
  // Or the third replica could ask for the write while a slow call is still ending it.
  if (isNthSeed(story, 2)) story.nemesis.cutOneWay(c, b);
  await endWrite(story, kind, b, key, 'old');
  await story.sleep(1000);
  await healAndConverge(story);
  return hasArrived;
}

/**
 * Two replicas write the same text apart, and a third gets both writes. Then the first replica ends
 * its own write. The text must stay, so the third must have kept both.
 */
export async function endOneOfTwins(story: GossipStory, kind: Kind): Promise<void> {
  const { dice, nemesis } = story;
  const [a = '', b = '', c = ''] = dice.shuffled(story.replicas);
  const isolation = nemesis.isolate(b);
  for (const node of [a, b]) await story[kind](node, 'twins', 'same');
  await story.add(b, 'signs', 'sent');
  await story.untilShown(c, 'twins', 'same');
  nemesis.isolate(a);
  isolation.end();
  await story.untilShown(c, 'signs', 'sent');
  await endWrite(story, kind, a, 'twins', 'same');
  await healAndConverge(story);
}
