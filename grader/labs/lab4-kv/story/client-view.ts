import type { NodeView } from '../../../kit/cluster-lab.ts';

/** Displays a client's status in a real cluster: the number of calls that it has completed. */
export function createClientView(state = 'client'): NodeView {
  let calls = 0;
  return {
    observe(event) {
      if (event.type === 'return') calls++;
    },
    describe: () => ({ group: state, state, facts: { calls: String(calls) } }),
  };
}
