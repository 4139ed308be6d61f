import type { Intervention } from '#harness';
import type { Story } from './story.ts';

const MAX_COPIES = 30;

/**
 * Holds a copy of each message that is sent while `shouldCopy` returns true, up to a limit. The
 * copies outlast `endAllFaults`, so that a final check can deliver them after newer messages.
 * @returns a function that stops copying and delivers the copies
 */
export function copyMessages(story: Story, shouldCopy: () => boolean): () => void {
  const copies: Intervention[] = [];
  let isDelivered = false;
  story.on('send', ({ node: from, to, number }) => {
    if (isDelivered || copies.length >= MAX_COPIES || !shouldCopy()) return;
    // The scenario's own filters were installed earlier, so they take precedence.
    copies.push(story.world.intervene({ kind: 'hold', copy: true }, { from, to, number }));
  });
  return () => {
    isDelivered = true;
    for (const copy of story.dice.shuffled(copies)) copy.release();
  };
}
