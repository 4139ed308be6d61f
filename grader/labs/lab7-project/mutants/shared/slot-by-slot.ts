/**
 * A program that is safe, but misses the deadline in the unscored scenarios. A server appends one
 * call at a time to a log, and runs Paxos for every slot whose decision it hasn't heard.
 */
import { FAULTS, type Start, type Value } from '../../../../../labs/lab7-project/types.ts';
import { createConsensus } from '../../../../../solutions/lab7-project/consensus.ts';
import {
  StateMachine,
  type Command,
  type Operation,
} from '../../../../../solutions/lab7-project/state-machine.ts';

export const start: Start = (env, { servers }) => {
  const [paxos, machine] = [createConsensus(env, servers), new StateMachine()];
  let last = Promise.resolve<Value>(null);

  async function append(command: Command): Promise<Value> {
    for (;;) {
      const slot = machine.applied;
      const chosen = JSON.parse(await paxos.propose(`${slot}`, JSON.stringify(command))) as Command;
      machine.learn({ slot, command: chosen });
      if (chosen.id === command.id) return machine.waitFor(command.id);
    }
  }

  const call = (operation: Operation): Promise<Value> =>
    (last = last.then(() => append({ ...operation, id: `${env.random()}` })));

  return {
    claim: { survives: FAULTS },
    get: (key) => call({ op: 'get', key }),
    put: async (key, value) => void (await call({ op: 'put', key, value })),
    cas: (key, expected, value) => call({ op: 'cas', key, expected, value }),
    propose: async (key, value) => (await call({ op: 'cas', key, expected: null, value })) ?? value,
  };
};
