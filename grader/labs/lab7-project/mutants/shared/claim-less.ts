import { todo } from '#harness';
import type { Fault, Start, Workload } from '../../../../../labs/lab7-project/types.ts';
import { start as startSolution } from '../../../../../solutions/lab7-project/index.ts';

const PARTS: Readonly<Record<Workload, string>> = { register: 'A', consensus: 'B', store: 'C' };

/** The solution up to `current`, which claims only `survives`, or is a stub if that is omitted. */
export const claimLess =
  (current: Workload, survives?: readonly Fault[]): Start =>
  (env, config) => {
    const part = PARTS[config.workload];
    if (part < PARTS[current]) return startSolution(env, config);
    if (part > PARTS[current] || !survives) return todo(`${part}1`);
    return Object.assign(startSolution(env, config), { claim: { survives } });
  };
