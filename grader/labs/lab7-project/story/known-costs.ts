/** The cost per call of four well-known protocols. A test checks each figure against a real run. */
import type { Costs } from '../../../kit/costs.ts';

/** The first three rows are measured on the solution, and the last on alternates/primary-backup. */
const PROTOCOLS = [
  { protocol: 'ABD', part: 'A', unclaimed: [], messages: 16, delay: 41 },
  { protocol: 'Paxos', part: 'B', unclaimed: [], messages: 20, delay: 44 },
  { protocol: 'Multi-Paxos', part: 'C', unclaimed: [], messages: 9.6, delay: 38.1 },
  {
    protocol: 'primary-backup',
    part: 'C',
    unclaimed: ['death', 'restart'],
    messages: 4.6,
    delay: 40,
  },
] as const;

/** Returns the `costs` field for a part's `quiet` scenario. */
export function listCallCosts(id: 'A' | 'B' | 'C'): Costs {
  const compare = (name: 'messages' | 'delay') => ({
    reference: PROTOCOLS.find(({ part }) => part === id)?.[name] ?? 0,
    known: PROTOCOLS.map((one) => {
      const { protocol, part, unclaimed } = one;
      return { protocol, part, unclaimed, value: one[name] };
    }),
  });
  return {
    messages: { title: 'messages per call', ...compare('messages') },
    delay: { title: 'mean delay', unit: 'ms', ...compare('delay') },
  };
}
