import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Plugin } from 'esbuild';
import type { NodeId } from '#harness';
import { Cluster } from '../../cluster/cluster.ts';
import { describeExit } from '../../cluster/describe-exit.ts';
import { loadClusterLab } from '../../cluster/load-cluster-lab.ts';
import type { NodeExit } from '../../cluster/node-handle.ts';
import { solutionEntry } from '../../course/paths.ts';
import { findLab } from '../../labs/run-scenario.ts';
import { openSubmission } from '../../engine/parent/submission/submission.ts';
import { median } from '../../kit/values.ts';
import { editSource } from '../edit-source.ts';

const WRITES = 1000;
const WRITERS = 64;
const ROUNDS = 3;
/** Extra latency per fsync, in ms, because some disks acknowledge before the data is durable. */
export const DISK_LATENCY = 5;

const GROUP_COMMIT = 'this.#committing ??= this.#commitAll();';
const OWN_FSYNC = `
    this.#options.onCommit();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, this.#options.latency);
    fs.writeFileSync(this.#file, Buffer.concat(this.#staged.splice(0)));
    fs.fdatasyncSync(this.#file);
    this.#options.onDurable(this.saves);`;

/** Disables group commit: each save blocks the node until its own fsync completes. */
export const fsyncInEachSave: Plugin = {
  name: 'an fsync in each save',
  setup({ onLoad }) {
    onLoad({ filter: /real[/\\]journal\.ts$/ }, ({ path: file }) => {
      const source = fs.readFileSync(file, 'utf8');
      return { loader: 'ts', contents: editSource(source, GROUP_COMMIT, OWN_FSYNC) };
    });
  },
};

/** Measures acknowledged writes per second for the Lab 3 solution on three real servers. */
async function measureWrites(plugins: readonly Plugin[]): Promise<number> {
  const lab = findLab('lab3');
  const { crashTest: load } = await loadClusterLab(lab);
  if (!load) throw new Error('Lab 3 says nothing of its clients');
  const { program } = await openSubmission(lab, solutionEntry(lab));
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'bench-'));
  let failure: string | undefined;
  const onFailure = (node: NodeId, end: NodeExit): void => {
    failure ??= describeExit(node, end, program.mapStack);
  };
  const { roles } = load;
  const cluster = await Cluster.start({
    lab,
    code: program.code,
    folder,
    roles,
    slower: 3,
    diskLatency: DISK_LATENCY,
    plugins,
    onFailure,
  });
  try {
    const client = load.createClient({
      invoke: (node, method, ...args) => cluster.invoke(node, method, ...args),
      async sleep(ms) {
        // Stop if a server has failed, or the client would keep retrying forever.
        if (failure !== undefined) throw new Error(`Nothing was measured: ${failure}`);
        await wait(ms);
      },
    });
    let next = 0;
    // The first write isn't timed, because it has to wait for an election.
    await client.write(next++, 0);
    const started = performance.now();
    const workers = Array.from({ length: WRITERS }, async (_, worker) => {
      while (next <= WRITES) await client.write(next++, worker);
    });
    await Promise.all(workers);
    return (1000 * WRITES) / (performance.now() - started);
  } finally {
    await cluster.stop();
    fs.rmSync(folder, { recursive: true });
  }
}

export type GroupCommitBench = {
  /** Writes per second with group commit. `alone` is the rate without it. */
  readonly grouped: number;
  readonly alone: number;
  /** The median duration of an uncontended fsync, in ms. */
  readonly fsync: number;
};

function measureFsync(): number {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'bench-'));
  const file = fs.openSync(path.join(folder, 'journal'), 'w');
  const times = Array.from({ length: 200 }, () => {
    const started = performance.now();
    fs.writeSync(file, 'x'.repeat(200));
    fs.fdatasyncSync(file);
    return performance.now() - started;
  });
  fs.closeSync(file);
  fs.rmSync(folder, { recursive: true });
  return median(times);
}

/** Alternates between the two modes, so that background load affects both equally. */
export async function benchGroupCommit(): Promise<GroupCommitBench> {
  const grouped: number[] = [];
  const alone: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    grouped.push(await measureWrites([]));
    alone.push(await measureWrites([fsyncInEachSave]));
  }
  return { grouped: median(grouped), alone: median(alone), fsync: measureFsync() };
}
