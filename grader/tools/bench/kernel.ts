import { World, type TraceEvent } from '#harness';
import { EventHeap } from '../../../labs/harness/world/event-heap.ts';
import { RandomStream } from '../../../labs/harness/data/random.ts';
import { isolatedProgram, lockRealm } from '../../engine/host/sandbox/isolate.ts';
import { median } from '../../kit/values.ts';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const VIRTUAL_MS = 40_000;
const ROUNDS = 5;

export type KernelBench = {
  readonly fullNs: number;
  readonly heapNs: number;
  readonly eventsPerSecond: number;
  readonly virtualPerSecond: number;
  readonly bytesPerEvent: number;
};

/** Adds a typical monitor's cost to each event. It checks Election Safety (Raft, Figure 3). */
function createMonitor(): (event: TraceEvent) => void {
  const leaders = new Map<number, string>();
  return (event) => {
    if (event.type !== 'send') return;
    const { kind, term } = event.message as { kind: string; term: number };
    if (kind !== 'AppendEntries') return;
    const leader = leaders.get(term);
    if (leader === undefined) leaders.set(term, event.node);
    else if (leader !== event.node) throw new Error(`two leaders in term ${term}`);
  };
}

type Measurement = {
  readonly ns: number;
  readonly events: number;
  readonly bytes: number;
  readonly wall: number;
};

async function measureFullPath(code: string, seed: string): Promise<Measurement> {
  const program = isolatedProgram(code);
  const world = new World({
    seed,
    observers: [createMonitor()],
    limits: { time: VIRTUAL_MS * 2, events: 1e9 },
  });
  const config = Object.freeze({ peers: Object.freeze([...NODES]) });
  for (const id of NODES) {
    world.addNode(id, (env, life) => program(life).start(env as never, config as never) as never);
    world.startNode(id);
  }
  const before = process.memoryUsage().heapUsed;
  const started = performance.now();
  const end = await world.run(() => world.sleep(VIRTUAL_MS));
  const wall = performance.now() - started;
  return {
    ns: (wall * 1e6) / end.events,
    events: end.events,
    wall,
    bytes: Math.max(0, process.memoryUsage().heapUsed - before) / end.events,
  };
}

/** The baseline: nanoseconds per pop and push on an event heap of typical size. */
function measureBareHeap(count: number): number {
  const heap = new EventHeap();
  const draws = new RandomStream('bench', 'latency', 'heap');
  const delays = Array.from({ length: 1024 }, (_, n) => 500 + Math.floor(draws.uniform(n) * 2500));
  let done = 0;
  let sequence = 0;
  const run = (): boolean => ++done > 0;
  const push = (now: number): void => {
    heap.push({
      at: now + (delays[sequence & 1023] as number),
      tie: 0,
      sequence: sequence++,
      run,
      isStoryEvent: false,
      clock: undefined,
    });
  };
  while (sequence < 64) push(0);
  const started = performance.now();
  while (done < count) {
    const event = heap.pop();
    if (!event) break;
    event.run();
    push(event.at);
  }
  return ((performance.now() - started) * 1e6) / count;
}

/**
 * Alternates between measuring the full simulator and a bare heap. Run it in a separate process,
 * because it locks the realm and exits.
 * @param code the bundled program that the nodes run
 */
export async function benchKernel(code: string): Promise<void> {
  lockRealm();
  await measureFullPath(code, 'warm');
  measureBareHeap(400_000);
  const full: Measurement[] = [];
  const heap: number[] = [];
  for (let i = 0; i < ROUNDS; i++) {
    full.push(await measureFullPath(code, `round ${i}`));
    heap.push(measureBareHeap(400_000));
  }
  const fullNs = median(full.map(({ ns }) => ns));
  const result: KernelBench = {
    fullNs,
    heapNs: median(heap),
    eventsPerSecond: 1e9 / fullNs,
    virtualPerSecond: median(full.map(({ wall }) => VIRTUAL_MS / wall)),
    bytesPerEvent: median(full.map(({ bytes }) => bytes)),
  };
  process.stdout.write(JSON.stringify(result), () => process.exit(0));
}
