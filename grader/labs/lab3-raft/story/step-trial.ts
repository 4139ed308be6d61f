/** Tries the steps of a Raft that have no `todo` for a run to reach. */
import type { NodeId, Plain, World } from '#harness';
import { createBoot, type NodeProgram, type StepTrial } from '../../../kit/lab-kit.ts';

const SERVERS = ['n1', 'n2', 'n3'];
/** How long to wait for anything that a working Raft does, in virtual ms. */
const PATIENCE = 10_000;
/** How far a follower falls behind. Without B4, each entry costs one rejection. */
const BACKLOG = 60;

type Status = { term: number; isLeader: boolean };
/** What a server has given its service since it last started. */
type Service = { readonly commands: Plain[]; isRestored: boolean };

class Cluster {
  readonly services = new Map<NodeId, Service>();
  readonly #world: World;

  constructor(world: World, program: NodeProgram) {
    this.#world = world;
    for (const id of SERVERS) {
      const configure = (): object => {
        const service: Service = { commands: [], isRestored: false };
        this.services.set(id, service);
        return {
          servers: SERVERS,
          applied: (_index: number, command: Plain) => void service.commands.push(command),
          restored: () => void (service.isRestored = true),
        };
      };
      world.addNode(id, createBoot(program, configure));
      world.startNode(id);
    }
  }

  async readStatus(id: NodeId): Promise<Status> {
    return (await this.#world.invoke(id, 'status')) as Status;
  }

  /** Returns the server that accepted the command, if any did. */
  async propose(command: string, servers = SERVERS): Promise<NodeId | undefined> {
    for (let waited = 0; waited < PATIENCE; waited += 100) {
      await this.#world.sleep(100);
      for (const id of servers) if (await this.#world.invoke(id, 'propose', command)) return id;
    }
    return undefined;
  }

  hasApplied(id: NodeId, command: string): boolean {
    return this.services.get(id)?.commands.includes(command) ?? false;
  }

  waitUntilApplied(id: NodeId, command: string): Promise<boolean> {
    return this.#world.until(() => this.hasApplied(id, command), PATIENCE);
  }

  /** Replaces a leader, and checks whether it leads on when only replies can tell it so. */
  async ignoresNewerReplies(leader: NodeId): Promise<boolean> {
    const world = this.#world;
    const toLeader = world.intervene({ kind: 'block' }, { to: leader, kind: 'rpc' });
    const fromLeader = world.intervene({ kind: 'block' }, { from: leader });
    const others = SERVERS.filter((id) => id !== leader);
    const successor = await this.propose('third', others);
    fromLeader.lift();
    await world.sleep(PATIENCE);
    const { isLeader } = await this.readStatus(leader);
    toLeader.lift();
    return successor !== undefined && isLeader;
  }

  /** Restarts the running servers, once their saves are durable, and starts the others. */
  async restart(): Promise<void> {
    await this.#world.sleep(1000);
    for (const [id, { life }] of this.#world.nodes) {
      if (life) this.#world.crash(id);
      this.#world.startNode(id);
    }
  }
}

export const tryRaftSteps: StepTrial = async (world, program, reportLack) => {
  const cluster = new Cluster(world, program);
  let rejections = 0;
  world.observe((event) => {
    if (event.type === 'send' && JSON.stringify(event.message).includes('"success":false'))
      rejections++;
  });
  const leader = await cluster.propose('first');
  if (!leader) return;
  if (!(await cluster.waitUntilApplied(leader, 'first')))
    return reportLack('B3', `a leader didn't apply its command within ${PATIENCE / 1000} seconds`);

  const follower = SERVERS.find((id) => id !== leader) ?? leader;
  const { term } = await cluster.readStatus(leader);
  world.crash(follower);
  for (let i = 0; i < BACKLOG; i++) await world.invoke(leader, 'propose', `missed ${i}`);
  await cluster.restart();
  if ((await cluster.readStatus(leader)).term < term)
    return reportLack('A4', "a server's term went down when it restarted");
  rejections = 0;
  const next = await cluster.propose('second');
  if (!next) return;
  await cluster.waitUntilApplied(follower, 'second');
  if (!cluster.hasApplied(next, 'first'))
    return reportLack('C1', "after all servers restarted, the leader didn't reapply a command");
  if (rejections >= BACKLOG)
    return reportLack('B4', `a gap of ${BACKLOG} entries led to ${rejections} rejected requests`);
  if (await cluster.ignoresNewerReplies(next))
    return reportLack(
      'A3',
      'a replaced leader claimed to lead long after its requests got through again',
    );

  for (const id of SERVERS) await world.invoke(id, 'snapshot');
  await cluster.restart();
  await world.sleep(PATIENCE);
  if (!cluster.services.get(next)?.isRestored)
    reportLack('D3', 'a server restored no snapshot when it restarted');
};
