import type { BankStory } from './bank-story.ts';

/**
 * Executes c1's calls out of order, so that the last one carries an outdated acknowledgment.
 * Returns whether the requests were copied and held as planned.
 */
export async function executeOutOfOrder(story: BankStory): Promise<boolean> {
  story.note('Of three calls, the second is executed last. Then a copy of the first arrives.');
  // Calls must be answered promptly when no fault is active, but we're about to delay a request.
  // Isolating c2 turns that deadline off without affecting c1.
  story.nemesis.isolate('c2');
  const [first, second] = [story.nextMemo(), story.nextMemo()];
  const requestsOf = (memo: string) =>
    ({ from: 'c1', kind: 'request', where: story.matchCalls(memo) }) as const;
  const copy = story.nemesis.holdCopy({ ...requestsOf(first), times: 1 });
  const held = story.nemesis.hold(requestsOf(second));
  const [ended, open] = [first, second].map((memo) =>
    story.call('c1', 'deposit', { memo, account: 'alice', amount: 1 }),
  );
  await ended;
  await story.deposit('c1', 1);
  held.lift();
  held.release();
  await open;
  copy.release();
  await story.sleep(100);
  return copy.count === 1 && held.count > 0;
}
