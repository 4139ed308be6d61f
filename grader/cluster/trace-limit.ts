import type { NodeId } from '#harness';
import type { Cluster } from './cluster.ts';
import type { Cutoff } from './judge-run.ts';
import type { NodeExit } from './node-handle.ts';
import { measureTraces } from './read-run.ts';

/** Bounds the disk space of a run, and with it the time and the memory needed to check it. */
const MAX_TRACE_MEGABYTES = 250;

/** Ends a cluster's traces once they are too large, or may have a gap. */
export class TraceLimit {
  /** The point up to which the traces are complete, once they have ended. */
  cutoff: Cutoff | undefined;
  readonly #folder: string;
  readonly #say: (sentence: string) => void;
  readonly #megabytes: number;
  #cluster: Cluster | undefined;

  constructor(folder: string, say: (sentence: string) => void, megabytes = MAX_TRACE_MEGABYTES) {
    this.#folder = folder;
    this.#say = say;
    this.#megabytes = megabytes;
  }

  watch(cluster: Cluster): void {
    this.#cluster = cluster;
    if (this.cutoff) cluster.stopTraces();
  }

  /** Call this regularly while the cluster runs. */
  check(): void {
    if (this.cutoff || !this.#cluster) return;
    if (measureTraces(this.#folder, this.#cluster.nodes) < this.#megabytes * 1e6) return;
    this.#end(`the traces reached their limit of ${this.#megabytes} MB`);
    this.#say('The traces are full. The cluster keeps running, but the verdict will end here.');
  }

  /** A node that failed, for example on a full disk, may have saved more than its trace shows. */
  observeExit(node: NodeId, end: NodeExit): void {
    if (end.type === 'failed' && !this.cutoff) this.#end(`the process of ${node} failed`);
  }

  #end(why: string): void {
    this.cutoff = { at: this.#cluster?.now ?? 0, why };
    this.#cluster?.stopTraces();
  }
}
