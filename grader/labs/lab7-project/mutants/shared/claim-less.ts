import { todo } from '#harness';
import type { Fault, Start, Workload } from '../../../../../labs/lab7-project/types.ts';
import { start as startSolution } from '../../../../../solutions/lab7-project/index.ts';

const PARTS: Readonly<Record<Workload, string>> = { register: 'A', consensus: 'B', store: 'C' };

/**
 * Builds a partly finished program. Parts before `current` use the solution, and later parts are
 * stubs. The `current` part uses the solution but claims only the faults in `survives`. Without
 * `survives`, that part is a stub too.
 */
export const claimLess =
  (current: Workload, survives?: readonly Fault[]): Start =>
  (env, config) => {
    const part = PARTS[config.workload];
    if (part < PARTS[current]) return startSolution(env, config);
    if (part > PARTS[current] || !survives) return todo(`${part}1`);
    return Object.assign(startSolution(env, config), { claim: { survives } });
  };
