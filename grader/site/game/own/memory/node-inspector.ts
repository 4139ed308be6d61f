import type { BootNode } from '#harness';
import { setProbedHeap } from '../../../../engine/host/probes/code-probes.ts';
import type { NodeState } from '../position.ts';
import { copyDisk, copyMemory, type Copy } from './copy-memory.ts';
import { listGroups, listVariables } from './list-variables.ts';
import { NodeHeap } from './node-heap.ts';

type Env = Parameters<BootNode>[0];
type Copies = Readonly<Record<keyof NodeState, readonly Copy[]>>;

const NO_MEMORY = { lasting: [], waiting: [] };

/** Keeps a node's memory and disk as they were before and after the last move. */
export class NodeInspector {
  #heap = new NodeHeap();
  /** Whether the node's code has run since the last `update`. */
  #hasRun = false;
  #env: object = {};
  #wasUp = false;
  #now: Copies = { ...NO_MEMORY, disk: [] };
  #before = this.#now;
  /** The result of `describe`, for as long as nothing changes. */
  #state: NodeState | undefined;

  /** Starts a new life. Returns an `Env` that notes the handlers that the program registers. */
  watch(env: Env): Env {
    const heap = (this.#heap = new NodeHeap());
    const receive: Env['net']['receive'] = (receiver) => env.net.receive(heap.addRoot(receiver));
    const handle: Env['rpc']['handle'] = (method, handler) =>
      env.rpc.handle(method, heap.addRoot(handler));
    this.#env = env;
    this.enter();
    return {
      ...env,
      net: Object.freeze({ ...env.net, receive }),
      rpc: Object.freeze({ ...env.rpc, handle }),
    };
  }

  /** Call this before the node's code runs. */
  enter(): void {
    this.#hasRun = true;
    setProbedHeap(this.#heap);
  }

  /** Call this between moves. */
  update(isUp: boolean, cells: object): void {
    if (this.#before !== this.#now) this.#state = undefined;
    this.#before = this.#now;
    if (!this.#hasRun && isUp === this.#wasUp) return;

    const memory = isUp ? copyMemory(this.#heap, this.#env) : NO_MEMORY;
    const { disk } = this.#now;
    const values = Object.entries(cells);
    const isSame =
      values.length === disk.length &&
      values.every(([name, value], i) => disk[i]?.name === name && disk[i].value === value);
    this.#now = { ...memory, disk: isSame ? disk : copyDisk(cells, this.#heap, this.#env) };
    // After a start, every variable is new, so marks would say nothing.
    if (!this.#wasUp) this.#before = { ...this.#before, ...memory };
    this.#state = undefined;
    this.#wasUp = isUp;
    this.#hasRun = false;
  }

  describe(): NodeState {
    return (this.#state ??= {
      lasting: listGroups(this.#now.lasting, this.#before.lasting),
      waiting: listVariables(this.#now.waiting, this.#before.waiting, 'set'),
      disk: listVariables(this.#now.disk, this.#before.disk),
    });
  }
}
