import type { BootNode, Cells } from '#harness';
import { setProbedHeap } from '../../../engine/host/probes/code-probes.ts';
import { copyMemory } from '../../../engine/host/probes/memory/copy-memory.ts';
import { NodeHeap } from '../../../engine/host/probes/memory/node-heap.ts';
import type { Snapshot } from '../../../engine/parent/memory/list-changes.ts';
import { describeNodeState, type NodeState } from '../../../engine/parent/memory/list-variables.ts';
import { ValueTable, type Value } from '../../../engine/protocol/value-table.ts';

type Copies = { readonly memory: Snapshot | undefined; readonly disk: Value | undefined };

/** Keeps a node's memory and disk as they were before and after the last move. */
export class NodeInspector {
  readonly #table = new ValueTable();
  #heap = new NodeHeap();
  #now: Copies = { memory: undefined, disk: undefined };
  #before = this.#now;

  /** Gives each life of the node its own heap. */
  watch(boot: BootNode): BootNode {
    return (env, life) => {
      const heap = (this.#heap = new NodeHeap());
      this.enter();
      return heap.start(() => boot(heap.watch(env), life));
    };
  }

  /** Call this before the node's code runs. */
  enter(): void {
    setProbedHeap(this.#heap);
  }

  /** Call this between moves. */
  update(isUp: boolean, cells: Cells): void {
    const table = this.#table;
    const roots = isUp ? copyMemory(this.#heap, table) : undefined;
    const memory = roots && {
      lasting: table.read(roots.lasting),
      waiting: table.read(roots.waiting),
    };
    // After a start, every variable is new, so marks would say nothing.
    this.#before = { ...this.#now, memory: this.#now.memory ?? memory };
    this.#now = { memory, disk: table.read(table.addPlain({ ...cells })) };
  }

  describe(): NodeState {
    const { memory, disk } = this.#now;
    return describeNodeState(
      memory && { now: memory, before: this.#before.memory },
      disk && { now: disk, before: this.#before.disk },
    );
  }
}
