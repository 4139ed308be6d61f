import { World, type TraceEvent } from '#harness';
import { isolatedProgram, lockRealm } from '../../../../engine/host/sandbox/isolate.ts';
import { runOnce } from '../../../../engine/run/run.ts';
import type { LabKit, NodeProgram } from '../../../../kit/lab-kit.ts';
import type { Scenario } from '../../../../kit/scenario.ts';
import { describeMutability, ReachableObjects } from './reachable-objects.ts';

export type LabScenarios = {
  readonly kit: LabKit;
  readonly scenarios: Readonly<Record<string, Scenario>>;
};

/** The objects that are reachable from more than one node instance. A restart is a new instance. */
export type SharedObjects = {
  readonly lives: number;
  /** The mutable objects, through which two instances could communicate. */
  readonly holes: readonly string[];
  /** Our own shared functions, whose closures can't be inspected. */
  readonly functions: readonly string[];
};

type GatheredObjects = { readonly reached: object };

/** Runs two nodes that use their whole API, and restarts one of them. */
async function runTwoNodes(program: NodeProgram): Promise<void> {
  const bugs: TraceEvent[] = [];
  const world = new World({ seed: 'isolation' });
  world.observe((event) => void (event.type === 'bug' && bugs.push(event)));
  for (const id of ['n1', 'n2']) {
    world.addNode(id, (env, life) => program(life).start(env as never, {} as never) as never);
    world.startNode(id);
  }
  const end = await world.run(async () => {
    await world.invoke('n1', 'tell', { word: [1] });
    await world.sleep(100);
    world.crash('n1');
    world.startNode('n1');
    await world.sleep(100);
  });
  if (end.end !== 'done') throw new Error(`the run ended ${end.end}`, { cause: bugs });
}

/** A function's original name, without any underscore or number that the bundler added. */
const nameOf = (thing: object): string => (thing as () => unknown).name.replace(/^_|\d+$/g, '');

/** Whether this is a non-native function. Accessors don't count: they're tested by calling them. */
const isOurs = (thing: object): boolean =>
  typeof thing === 'function' &&
  !/^[gs]et\b/.test(thing.name) &&
  !Function.prototype.toString.call(thing).includes('[native code]');

/** The built-in objects that every compartment shares. */
function languageObjects(): ReachableObjects {
  const ses = globalThis as unknown as { Compartment: new () => { globalThis: object } };
  const language = new ReachableObjects();
  for (const by of ['one', 'other']) language.add(by, new ses.Compartment().globalThis);
  return language;
}

/** Runs gatherer.ts in every scenario, and finds the objects shared across nodes or restarts. */
export async function findSharedObjects(
  code: string,
  labs: readonly LabScenarios[],
): Promise<SharedObjects> {
  lockRealm();
  const isolated = isolatedProgram(code);
  const lives: GatheredObjects[] = [];
  const program: NodeProgram = (life) => {
    const { start } = isolated(life);
    return {
      start: (env, world) => {
        const server = start(env, world);
        lives.push(server as GatheredObjects);
        return server;
      },
    };
  };
  await runTwoNodes(program);
  for (const { kit, scenarios } of labs)
    for (const scenario of Object.values(scenarios))
      await runOnce({ kit, scenario, program, seed: 'isolation' });
  const meeting = new ReachableObjects();
  for (const [i, { reached }] of lives.entries()) meeting.add(String(i), reached);
  const { shared } = meeting;
  const language = languageObjects().shared;
  const all = [...shared];
  const holes = all.flatMap(([thing, way]) =>
    describeMutability(thing).map((how) => `${way} ${how}`),
  );
  const functions = all.flatMap(([thing]) =>
    isOurs(thing) && !language.has(thing) ? [nameOf(thing)] : [],
  );
  return {
    lives: lives.length,
    holes: [...new Set(holes)].toSorted(),
    functions: [...new Set(functions)].toSorted(),
  };
}
