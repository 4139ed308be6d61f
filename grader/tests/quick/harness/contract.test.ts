import path from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import { describe, test } from 'vitest';
import type { NodeId, TraceEvent } from '#harness';
import { startRealNode, type RealNode } from '../../../../labs/harness/real/index.ts';
import { findFreeAddresses } from '../../../cluster/free-ports.ts';
import { createTestFolder } from '../../support/temp-folder.ts';
import { CONTRACT } from './contract-cases.ts';
import type { ContractCase } from './contract-world.ts';
import { bootNode, TestRun } from '../../support/harness/worlds.ts';

async function runSimulated({ nodes, tell, check }: ContractCase): Promise<void> {
  const run = new TestRun();
  for (const [id, program] of Object.entries(nodes)) run.world.addNode(id, bootNode(program));
  const end = await run.runToEnd((world) =>
    tell({
      events: run.events,
      start: async (node) => world.startNode(node),
      crash: async (node) => world.crash(node),
      invoke: (node, method, ...args) => world.invoke(node, method, ...args),
      until: async (condition) => void (await world.until(condition, 60_000)),
    }),
  );
  if (end.error) throw end.error;
  check(run.events);
}

async function runReal({ nodes, tell, check }: ContractCase): Promise<void> {
  const folder = createTestFolder('contract-');
  const addresses = await findFreeAddresses(Object.keys(nodes));
  const events: TraceEvent[] = [];
  const running = new Map<NodeId, RealNode>();
  const crash = async (id: NodeId): Promise<void> => {
    await running.get(id)?.stop();
    running.delete(id);
  };
  try {
    await tell({
      events,
      crash,
      async start(id) {
        const node = await startRealNode({
          id,
          folder: path.join(folder, id),
          addresses,
          boot: bootNode(nodes[id] ?? (() => {})),
          onEvent: (event) => events.push(event),
          // Failures are checked through the trace instead.
          onFailure: () => {},
        });
        running.set(id, node);
      },
      invoke: (id, method, ...args) =>
        running.get(id)?.invoke(method, ...args) ?? new Promise(() => {}),
      until: async (condition) => {
        while (!condition()) await turn();
      },
    });
  } finally {
    await Promise.all([...running.keys()].map(crash));
  }
  check(events);
}

describe.each([
  ['in the simulator', runSimulated],
  ['on a real machine', runReal],
])('%s', (_, run) => {
  // oxlint-disable-next-line vitest/expect-expect -- each case has a check of its own
  test.each(CONTRACT)('$title', run);
});
