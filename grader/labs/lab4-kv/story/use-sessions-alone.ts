import type { Operation } from '../../../../labs/lab4-kv/types.ts';
import type { KvStory } from './kv-story.ts';

/**
 * Calls the `kv` functions directly, on frozen states, with new, duplicate and stale requests.
 * `opens` is the number of sessions to open first, for step C3 and later.
 */
export async function useSessionsAlone(story: KvStory, { opens = 0 } = {}): Promise<void> {
  story.startStore('s1');
  for (let i = 1; i <= opens; i++) await story.world.invoke('s1', 'openSession', `${i}`);
  const calls: readonly (readonly [number, Operation])[] = [
    [1, { op: 'put', key: 'x', value: 'a' }],
    [2, { op: 'append', key: 'x', value: 'b' }],
    [2, { op: 'append', key: 'x', value: 'b' }],
    [1, { op: 'put', key: 'x', value: 'a' }],
    [3, { op: 'get', key: 'x' }],
    [4, { op: 'cas', key: 'x', expected: 'ab', value: null }],
  ];
  for (const [sequenceNum, operation] of calls) {
    const session = { clientId: `${opens}`, sequenceNum };
    await story.world.invoke('s1', 'answerRequest', { operation, session });
  }
}
