import { whenSettled } from './untrusted-promise.ts';
import type { WorldCore } from './world-core.ts';
import type { Datagram } from '../data/datagram.ts';
import { deferred } from '../deferred.ts';
import { MAX_DATAGRAM, type NodeId, type Plain } from '../env.ts';
import type { Network } from './network.ts';
import type { BootNode } from './boot.ts';
import { Life, Node } from './node.ts';
import { pack } from '../data/plain.ts';
import type { ScenarioRunner } from '../replay/scenario-runner.ts';
import type { DropReason } from './trace.ts';

/**
 * Starts, crashes and pauses nodes, and delivers their input. A `Life` is one incarnation of a
 * node. Events are mixed into `core.digest`, a hash of the run that detects nondeterminism.
 */
export class Nodes {
  readonly all = new Map<NodeId, Node>();
  /** When each running node last started, in µs. */
  readonly #upSince = new Map<NodeId, number>();
  readonly #core: WorldCore;
  readonly #network: () => Network;

  constructor(core: WorldCore, network: () => Network) {
    this.#core = core;
    this.#network = network;
  }

  get(id: NodeId): Node {
    const node = this.all.get(id);
    if (!node)
      throw new Error(`unknown node ${id}; the nodes are ${[...this.all.keys()].join(', ')}`);
    return node;
  }

  add(id: NodeId, boot: BootNode): void {
    if (this.all.has(id)) throw new Error(`node ${id} already exists`);
    this.all.set(id, new Node(this.#core, id, this.all.size, boot));
  }

  /** Starts a node. Its `start` function runs in a separate event. */
  start(id: NodeId): void {
    const [core, node] = [this.#core, this.get(id)];
    node.shouldRun = true;
    if (node.life || node.crashFaults > 0) return;
    const life = new Life(core, this.#network(), node);
    node.life = life;
    this.#upSince.set(id, core.kernel.now);
    core.emit({ at: core.now(), type: 'start', node: id, life: life.number });
    core.digest.add(node.index ^ (life.number << 8));
    life.processor.runFirst(() => {
      life.runGuarded('start', () => {
        life.api = node.boot(life.createEnv(), life.handle);
      });
    });
  }

  /** Crashes a node. None of its timers or queued events will run. */
  crash(id: NodeId): void {
    const [core, node] = [this.#core, this.get(id)];
    const { life } = node;
    node.shouldRun = false;
    if (!life) return;
    const dropQueued = life.processor.crash();
    node.life = undefined;
    this.#upSince.delete(id);
    core.digest.add(node.index ^ 0xdead);
    core.emit({ at: core.now(), type: 'crash', node: id, life: life.number });
    dropQueued();
  }

  pause(id: NodeId): void {
    const node = this.get(id);
    if (node.pauseFaults++ > 0) return;
    node.life?.processor.pause();
    this.#core.emit({ at: this.#core.now(), type: 'pause', node: id });
  }

  resume(id: NodeId): void {
    const node = this.get(id);
    if (node.pauseFaults === 0 || --node.pauseFaults > 0) return;
    node.life?.processor.resume();
    this.#core.emit({ at: this.#core.now(), type: 'resume', node: id });
  }

  /**
   * Whether a message arrived intact. A message larger than a datagram is modeled as using a
   * connection, which breaks if either end crashes during the transfer.
   */
  #arrivedWhole({ from, to, packed, sentAt }: Datagram): boolean {
    if (packed.bytes <= MAX_DATAGRAM) return true;
    return [from, to].every((id) => (this.#upSince.get(id) ?? Infinity) <= sentAt);
  }

  /** Handles a datagram's arrival at a node. Returns true if the node's code ran. */
  receiveDatagram(datagram: Datagram, copy: number): boolean {
    const node = this.all.get(datagram.to);
    const life = node?.life;
    if (life && this.#arrivedWhole(datagram))
      return life.processor.runOrQueue(
        () => this.#deliver(life, datagram, copy),
        () => this.#dropDatagram(datagram, 'node-down'),
      );
    if (life) this.#dropDatagram(datagram, 'disconnected');
    else this.#dropDatagram(datagram, node ? 'node-down' : 'no-such-node');
    return false;
  }

  #deliver(life: Life, datagram: Datagram, copy: number): void {
    if (life.receivers.length === 0) return this.#dropDatagram(datagram, 'no-receiver');
    const core = this.#core;
    const { id, from, to, packed } = datagram;
    const message = packed.value;
    core.digest.add((id << 2) ^ copy ^ core.kernel.now);
    const event = {
      at: core.now(),
      type: 'deliver' as const,
      node: to,
      life: life.number,
      from,
      id,
      copy,
      delivery: core.deliveryCount++,
      message,
    };
    core.emit(core.openCalls.isLate(message, life) ? { ...event, late: true } : event);
    for (const receiver of life.receivers)
      if (life.processor.isAlive) life.runGuarded('receiver', () => receiver(message, from));
  }

  #dropDatagram({ id, from, to }: Datagram, why: DropReason): void {
    this.#core.emit({ at: this.#core.now(), type: 'drop', id, from, to, why });
  }

  /** Calls a node's method on behalf of the scenario. See `World.invoke`. */
  invoke(runner: ScenarioRunner, node: NodeId, method: string, args: Plain[]): Promise<Plain> {
    const core = this.#core;
    const { life } = this.get(node);
    const { promise, resolve } = deferred<Plain>();
    const call = core.callCount++;
    if (!life) return promise;
    const { number } = life;
    const calledAt = core.now();
    const settle = (result: unknown): void => {
      const { value, hash } = pack(result === undefined ? null : result, `${method}.result`);
      life.processor.whenIdle(() => {
        core.digest.add(call ^ 0x7e7);
        core.digest.add(hash);
        const returned = {
          call,
          method,
          value,
          ...(result === undefined && { isVoid: true as const }),
        };
        core.emit({ at: core.now(), type: 'return', node, life: number, ...returned });
        runner.runEvent(() => resolve(value));
      });
    };
    life.processor.schedule(core.kernel.now, 0, () => {
      core.digest.addText(`${call} ${method}`);
      const at = core.now();
      const waited = at > calledAt && { waitsSince: calledAt };
      core.emit({ at, type: 'invoke', node, life: number, call, method, args, ...waited });
      life.runGuarded(method, () => {
        const body = life.api?.[method];
        if (typeof body !== 'function')
          throw new TypeError(`the object returned by start has no method ${method}`);
        const result: unknown = (body as (...all: unknown[]) => unknown)(...args);
        if (result instanceof Promise) return whenSettled(result, settle);
        return settle(result);
      });
    });
    return promise;
  }
}
