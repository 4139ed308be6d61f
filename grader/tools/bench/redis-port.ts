import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Cluster } from '../../cluster/cluster.ts';
import { describeExit } from '../../cluster/describe-exit.ts';
import { findFreeAddresses } from '../../cluster/free-ports.ts';
import { loadClusterLab } from '../../cluster/load-cluster-lab.ts';
import { Session } from '../../cluster/session.ts';
import { solutionEntry } from '../../course/paths.ts';
import { openSubmission } from '../../engine/parent/submission/submission.ts';
import { median } from '../../kit/values.ts';
import { findLab } from '../../labs/run-scenario.ts';

/** The default of redis-benchmark. */
const CONNECTIONS = 50;
const SETS = 2000;
/** The keys are spread evenly over the shards. */
const KEYS = 200;
const ROUNDS = 3;
const SLOWER = 3;

/** Sends `SETS` commands, and returns how many were acknowledged per second. */
async function sendSets(port: number): Promise<number> {
  let sent = 0;
  let acknowledged = 0;
  const started = performance.now();
  const runClient = async (): Promise<void> => {
    const socket = net.connect({ port, host: '127.0.0.1', noDelay: true });
    while (sent < SETS) {
      const key = ++sent % KEYS;
      socket.write(`SET ${'abcdefgh'.charAt(key % 8)}${key} ${sent}\r\n`);
      const [reply] = (await once(socket, 'data')) as [Buffer];
      if (reply.toString() === '+OK\r\n') acknowledged++;
    }
    socket.destroy();
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, runClient));
  return (1000 * acknowledged) / (performance.now() - started);
}

/** Measures a lab's solution as `npm run cluster` runs it, including the traces. */
async function measureLab(id: string): Promise<number> {
  const lab = findLab(id);
  const clusterLab = await loadClusterLab(lab);
  const { program } = await openSubmission(lab, solutionEntry(lab));
  const roles = clusterLab.planNodes(clusterLab.defaultServers);
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'bench-'));
  const failures: string[] = [];
  const cluster = await Cluster.start({
    lab,
    code: program.code,
    folder,
    roles,
    slower: SLOWER,
    onFailure: (node, end) => failures.push(describeExit(node, end, program.mapStack)),
  });
  const session = new Session(cluster, roles, () => {});
  const port = (await findFreeAddresses(['redis']))['redis']?.port ?? 0;
  const measure = async (): Promise<number> => {
    while (!session.pinned.has('port')) await wait(20);
    // The first batch isn't timed: it waits for elections, opens sessions and warms up the JIT.
    await sendSets(port);
    return sendSets(port);
  };
  try {
    const demo = session.runDemo(clusterLab, { slower: SLOWER, port });
    const rate = await Promise.race([measure(), demo]);
    if (failures.length > 0) throw new Error(`Nothing was measured: ${failures[0]}`);
    return rate ?? 0;
  } finally {
    await session.stop();
    fs.rmSync(folder, { recursive: true });
  }
}

/** Returns SETs per second. The labs alternate, so that other load affects both equally. */
export async function benchRedisPort(): Promise<{ readonly lab4: number; readonly lab5: number }> {
  const lab4: number[] = [];
  const lab5: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    lab4.push(await measureLab('lab4'));
    lab5.push(await measureLab('lab5'));
  }
  return { lab4: median(lab4), lab5: median(lab5) };
}
