import type { Plain } from '#harness';
import type { Operation, Outcome } from '../../../../labs/lab4-kv/types.ts';
import { createBoot, type StepTrial } from '../../../kit/lab-kit.ts';

const SERVERS = ['n1', 'n2', 'n3'];
const CLIENT = 'c1';

/** Tells whether a store lacks duplicate detection, which has no `todo` for a run to reach. */
export const tryStoreSteps: StepTrial = async (world, program, reportLack) => {
  for (const id of [...SERVERS, CLIENT]) {
    const role = id === CLIENT ? { role: 'client', clerks: 1 } : { role: 'server' };
    const boot = createBoot(program, () => ({ ...role, servers: SERVERS }));
    world.addNode(id, boot);
    world.startNode(id);
  }
  const call = (operation: Operation): Promise<Plain> =>
    world.invoke(CLIENT, 'call', 0, operation, {});
  await call({ op: 'get', key: 'k' });
  // Without replies, the clerk has to repeat its request.
  const lostReplies = world.intervene({ kind: 'block' }, { to: CLIENT });
  const appending = call({ op: 'append', key: 'k', value: 'x' });
  await world.sleep(5000);
  lostReplies.lift();
  await appending;
  const outcome = (await call({ op: 'get', key: 'k' })) as Outcome;
  if (outcome.status === 'ok' && outcome.answer?.startsWith('xx'))
    reportLack('B3', 'a retried append was executed more than once');
};
