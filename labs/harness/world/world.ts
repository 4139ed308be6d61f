import { UNHANDLED_REJECTION } from './bug.ts';
import { WorldCore } from './world-core.ts';
import { reliableLink, type LinkDials } from '../data/datagram.ts';
import type { Millis, NodeId, Plain } from '../env.ts';
import { ALL_PLANS, FaultScheduler } from '../faults/faults.ts';
import type { Intervention, InterventionKind, DatagramFilter } from '../faults/interventions.ts';
import { Network } from './network.ts';
import type { BootNode } from './boot.ts';
import type { Node } from './node.ts';
import { Nodes } from './nodes.ts';
import { copyPlain } from '../data/plain.ts';
import type { FaultKind, FaultPlan } from '../faults/plan.ts';
import { ScenarioRunner } from '../replay/scenario-runner.ts';
import type { RunEnd, WorldOptions } from './world-options.ts';

const MICROS_PER_MS = 1000;

/** The deterministic simulator: nodes with disks and clocks, a network, and fault injection. */
export class World extends WorldCore {
  readonly network: Network;
  readonly #nodes = new Nodes(this, () => this.network);
  readonly #faults: FaultScheduler;
  readonly #eventBudget = this.limits.events;
  readonly #kernelLimits = {
    until: Math.round(this.limits.time * MICROS_PER_MS),
    events: this.limits.events,
  };
  readonly #scenarioRunner: ScenarioRunner;

  constructor(options: WorldOptions) {
    super(options);
    const linkSettings = options.network ?? reliableLink;
    this.network = new Network(this, linkSettings, (datagram, copy) =>
      this.#nodes.receiveDatagram(datagram, copy),
    );
    this.#faults = new FaultScheduler(this, this.network, this.#nodes);
    const { kernel } = this;
    // `currentLife` is the running node's *life* (start to crash). Scenario code has none.
    const leaveNodeCode = (): void => void (this.currentLife = undefined);
    this.#scenarioRunner = new ScenarioRunner(kernel, leaveNodeCode, () => this.finish());
    kernel.hooks = {
      onRejection: (reason) => this.#handleRejection(reason),
      afterEvent: () => {
        // A half-done side effect, such as a send, means that the node's stack overflowed.
        if (this.unfinishedEffects > 0) this.currentLife?.life.reportStackOverflow();
        this.watchdog?.leaveNode();
        this.#scenarioRunner.checkConditions();
      },
    };
  }

  get nodes(): ReadonlyMap<NodeId, Node> {
    return this.#nodes.all;
  }

  /** Adds a node without starting it. `role` is recorded so that a replay can recreate `boot`. */
  addNode(id: NodeId, boot: BootNode, role: Plain = null): void {
    this.recorder?.recordAction({ do: 'add', node: id, role });
    this.#nodes.add(id, boot);
    this.watchdog?.nameNode(this.nodes.size - 1, id);
  }

  /** Starts a node. Its `start` function runs in a separate event. */
  startNode(id: NodeId): void {
    this.recorder?.recordAction({ do: 'start', node: id });
    this.#nodes.start(id);
  }

  /** Crashes a node. None of its timers or queued events will run. */
  crash(id: NodeId): void {
    this.#nodes.crash(id);
  }

  pause(id: NodeId): void {
    this.#nodes.pause(id);
  }

  resume(id: NodeId): void {
    this.#nodes.resume(id);
  }

  /** The node's durable *cells* (keys on disk), which would survive a crash right now. */
  cellsOnDisk(id: NodeId): { readonly [cell: string]: Plain } {
    return this.#nodes.get(id).cells;
  }

  /**
   * Calls a method on the object that the node's `start` returned. The arguments and the result are
   * copied. Never resolves if the node is down, or crashes before the call returns.
   */
  invoke(id: NodeId, method: string, ...args: readonly unknown[]): Promise<Plain> {
    const copies = args.map((arg, i) => copyPlain(arg, `${method}[${i}]`));
    this.recorder?.recordAction({ do: 'invoke', node: id, method, args: copies });
    return this.#nodes.invoke(this.#scenarioRunner, id, method, copies);
  }

  /** The faults that have begun and not yet ended. */
  get faultsInForce(): readonly FaultKind[] {
    return this.#faults.inForce;
  }

  /** Starts a fault now, lasting `for` ms if given. Returns a function that ends it. */
  beginFault(fault: FaultKind, options: { readonly id?: string; readonly for?: Millis } = {}) {
    const id = options.id ?? this.#faults.nextId();
    const duration = options.for === undefined ? {} : { for: options.for };
    this.recorder?.recordAction({ do: 'begin', id, fault, ...duration });
    this.#faults.beginFault(fault, id, options.for);
    return (): void => this.endFault(id);
  }

  /** Ends the fault with this ID. Does nothing if it has already ended. */
  endFault(id: string): void {
    this.recorder?.recordAction({ do: 'end', id });
    this.#faults.endFault(id);
  }

  schedulePlan(plan: FaultPlan): void {
    this.recorder?.recordAction({ do: 'plan', plan });
    this.#faults.schedulePlan(plan);
  }

  /** Ends the faults of all plans scheduled so far, including those that haven't begun. */
  cancelPlans(): void {
    this.endFault(ALL_PLANS);
  }

  /** Drops, holds, delays or alters matching datagrams on behalf of the scenario (`story`). */
  intervene(kind: InterventionKind, match: DatagramFilter = {}): Intervention {
    return this.network.intervene(kind, match, 'story');
  }

  /** Replaces the *dials* (settings such as latency) of all links that don't have their own. */
  setDials(dials: LinkDials): void {
    this.recorder?.recordAction({ do: 'dials', dials });
    this.network.dials = { ...dials };
  }

  /** Sends a forged message that appears to come from `from`. It arrives in `after` ms. */
  forge(from: NodeId, to: NodeId, message: Plain, after: Millis): void {
    this.recorder?.recordAction({ do: 'forge', from, to, message, after });
    this.network.forge(from, to, message, after);
  }

  #handleRejection(reason: unknown): void {
    const { currentLife } = this;
    if (!currentLife) return this.#scenarioRunner.fail(reason);
    this.reportBug(currentLife, UNHANDLED_REJECTION, reason);
  }

  /** Aborts the run after the current event. */
  stop(): void {
    this.kernel.stop();
  }

  /** Waits for `ms` of virtual time. For use by scenarios. */
  sleep(ms: Millis): Promise<void> {
    return this.#scenarioRunner.sleep(ms);
  }

  /** Waits for a condition, checking it after each event. Returns false after `within` ms. */
  until(ready: () => boolean, within: Millis): Promise<boolean> {
    return this.#scenarioRunner.until(ready, within);
  }

  /** Declares a *calm period*, in which the nodes must make progress. It doesn't end any faults. */
  declareCalm(): void {
    this.recorder?.recordAction({ do: 'calm' });
    this.emit({ at: this.now(), type: 'calm' });
  }

  note(text: string): void {
    this.recorder?.recordAction({ do: 'note', text });
    this.emit({ at: this.now(), type: 'note', text });
  }

  /** @internal Raises the event limit, so that the events so far no longer count toward it. */
  renewEventLimit(): void {
    const { eventCount, exemptEventCount } = this.kernel;
    this.limits.events = eventCount - exemptEventCount + this.#eventBudget;
    this.#kernelLimits.events = this.limits.events;
  }

  /**
   * @internal Keeps the scenario's waits, and the run, from ending in the next `ms`. A check that
   * is due exactly then still comes first.
   */
  holdScenario(ms: Millis): void {
    const until = this.kernel.now + Math.round(ms * MICROS_PER_MS) + 1;
    this.#scenarioRunner.holdUntil(until);
    this.#kernelLimits.until = Math.max(this.#kernelLimits.until, until);
  }

  /** Ends the run normally after the current event. */
  finish(): void {
    if (this.#scenarioRunner.isHeld) return this.#scenarioRunner.resume(() => this.finish());
    this.recorder?.recordAction({ do: 'finish' });
    this.kernel.finish();
  }

  /**
   * Runs a scenario to completion. If the scenario throws, the error is in the result. Rejects only
   * if the harness or an observer throws.
   */
  run(scenario: () => Promise<void>): Promise<RunEnd> {
    this.#scenarioRunner.start(scenario);
    return this.runScheduled();
  }

  /** Runs the events that are already scheduled, without a scenario. Used for replay. */
  async runScheduled(): Promise<RunEnd> {
    const end = await this.kernel.run(this.#kernelLimits);
    return {
      end,
      at: this.now(),
      events: this.kernel.eventCount,
      digest: this.digest.toString(),
      ...this.#scenarioRunner.failure,
    };
  }
}
