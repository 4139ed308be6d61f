/** The key of Lab 3's cluster that transfers leadership (step E2). */
import { TodoError, type BootRealNode, type Millis, type NodeId, type Plain } from '#harness';
import type { Application } from '../../../../labs/lab3-raft/node.ts';
import { ELECTION_TIMEOUT_MAX } from '../../../../labs/lab3-raft/types.ts';
import type { ClusterApi } from '../../../kit/cluster-lab.ts';

export const HAND_OVER_KEY = 't';

/** What `transferLeadership` returns on a cluster if it reaches a `todo`. */
const UNWRITTEN = 'unwritten';
const ASK_EVERY: Millis = 50;

type Server = { readonly id: NodeId } & ReturnType<Application['status']>;
type User = Pick<ClusterApi, 'invoke' | 'sleep' | 'slower'>;

/** Lets a server without step E2 say so. Reaching the `todo` would otherwise stop it. */
export const surviveUnwrittenTransfer =
  (boot: BootRealNode): BootRealNode =>
  (env, life) => {
    const server = boot(env, life);
    const transfer = server['transferLeadership'] as (to: NodeId) => Plain;
    const transferLeadership = (to: NodeId): Plain => {
      try {
        return transfer(to);
      } catch (error) {
        if (error instanceof TodoError) return UNWRITTEN;
        throw error;
      }
    };
    return { ...server, transferLeadership };
  };

/** Returns undefined if the server is down. */
async function readStatus(user: User, id: NodeId): Promise<Server | undefined> {
  const status = (await user.invoke(id, 'status')) as Omit<Server, 'id'> | undefined;
  return status && { ...status, id };
}

/** Picks the next server after the leader. One in a different term is probably cut off. */
function chooseSuccessor(running: readonly Server[], leader: Server): Server | undefined {
  const place = running.indexOf(leader);
  const others = [...running.slice(place + 1), ...running.slice(0, place)];
  return others.find(({ term }) => term === leader.term) ?? others[0];
}

/** Asks the newest leader to hand over, and returns a sentence that says what happened. */
export async function handOver(user: User, servers: readonly NodeId[]): Promise<string> {
  const statuses = await Promise.all(servers.map((id) => readStatus(user, id)));
  const running = statuses.filter((server) => server !== undefined);
  const [leader] = running.filter(({ isLeader }) => isLeader).toSorted((a, b) => b.term - a.term);
  if (!leader) return 'There is no leader to hand over.';
  const successor = chooseSuccessor(running, leader)?.id;
  if (!successor) return `${leader.id} is the only running server, so it can't hand over.`;
  if ((await user.invoke(leader.id, 'transferLeadership', successor)) === UNWRITTEN)
    return 'Handing over needs transferLeadership, which you write in step E2.';
  const asked = `${leader.id} was asked to hand over to ${successor}`;
  for (let waited = 0; waited < ELECTION_TIMEOUT_MAX; waited += ASK_EVERY) {
    await user.sleep(ASK_EVERY * user.slower);
    const now = await readStatus(user, successor);
    if (now?.isLeader && now.term > leader.term)
      return `${asked}, which now leads term ${now.term}.`;
  }
  return `${asked}, which did not take over within an election timeout.`;
}
