/** Turns a run's trace events into configuration changes and migration steps for the rules. */
import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import { parseClientRequest } from '#kit/lab4';
import type { Change, Changed, GroupId } from '../../../../../labs/lab5-sharding/types.ts';
import { NodeFacts, WorldFacts } from '../../../../kit/facts.ts';
import type { Evidence, MonitorContext, RuleGroup } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import { Watchers } from '../../../../kit/watchers.ts';
import type { NodeRole } from '../../story/boot.ts';
import { configNumber, MapTracker, type ConfigWrite } from '../../story/map-tracker.ts';
import { parseStep, parseStepReply, type StepReply, type StepRequest } from '../../story/wire.ts';

/** A change to the shard map that a scenario has requested. */
export type MapChange = {
  readonly change: Change;
  /** The newest configuration's number at the time of the request. */
  readonly newest: number;
  readonly called: EventOf<'invoke'>;
};

/** A completed call to one of the functions in balance.ts. */
export type PlannedMap = {
  readonly called: EventOf<'invoke'>;
  readonly returned: EventOf<'return'>;
};

/** A FreezeShard, InstallShard or DeleteShard request that a node has sent. */
export type SentStep = StepRequest & {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly at: Millis;
  readonly event: EventOf<'send'>;
};
export type AnsweredStep = {
  readonly step: SentStep;
  readonly reply: StepReply['reply'];
  readonly delivery: number;
  readonly event: EventOf<'send'>;
};

/** The callbacks that a rule group can implement. */
export type RunWatcher = {
  readonly onPlanned?: (planned: PlannedMap) => void;
  /** Called before the configuration is added to `map`. */
  readonly onWrite?: (write: ConfigWrite) => void;
  readonly onChanged?: (asked: MapChange, num: number, returned: EventOf<'return'>) => void;
  readonly onStep?: (step: SentStep) => void;
  readonly onStepDelivered?: (step: SentStep, delivery: number) => void;
  /** Called when a server sends its reply, before `map` marks the step as done. */
  readonly onStepAnswered?: (answered: AnsweredStep) => void;
  readonly onEvent?: (event: TraceEvent) => void;
};

export class RunFacts {
  readonly world = new WorldFacts((id) => new NodeFacts(id));
  readonly roles = new Map<NodeId, NodeRole>();
  readonly map = new MapTracker((write) => this.#observeWrite(write));
  /** The request that wrote each configuration, by configuration number. */
  readonly writers = new Map<number, Evidence>();
  /** The first request to write each value to a configuration's key. */
  readonly #writeRequests = new Map<string, EventOf<'send'>>();
  /** The pending calls to `change`, by call number. */
  readonly openChanges = new Map<number, MapChange>();
  readonly #plans = new Map<number, EventOf<'invoke'>>();
  readonly #steps = new Map<number, SentStep>();
  readonly #watchers: Watchers<RunWatcher>;

  constructor(context: MonitorContext, groups: readonly RuleGroup<RunFacts, RunWatcher>[]) {
    this.#watchers = new Watchers(groups.flatMap((group) => group.watch(context, this)));
  }

  /** The group that a server belongs to. */
  groupOf(node: NodeId): GroupId | undefined {
    const role = this.roles.get(node);
    return role?.role === 'server' ? role.group : undefined;
  }

  observe(event: TraceEvent): void {
    this.world.observe(event);
    this.#watchers.notify('onEvent', event);
    switch (event.type) {
      case 'probe':
        if (event.name === 'role') this.roles.set(event.node, event.data as NodeRole);
        break;
      case 'invoke':
        this.#observeInvoke(event);
        break;
      case 'return':
        this.#observeReturn(event);
        break;
      case 'send':
        this.#observeSend(event);
        break;
      case 'deliver':
        this.#observeDelivery(event);
    }
    this.map.observe(event);
  }

  #observeWrite(write: ConfigWrite): void {
    const { num, text } = write;
    const request = this.#writeRequests.get(`${num} ${text}`);
    if (request)
      this.writers.set(num, cite(request, `asks the directory to write configuration ${num}`));
    this.#watchers.notify('onWrite', write);
  }

  #observeInvoke(called: EventOf<'invoke'>): void {
    const { method, args, call } = called;
    if (method === 'balanced' || method === 'nextConfig') this.#plans.set(call, called);
    if (method !== 'change') return;
    this.openChanges.set(call, { change: args[0] as Change, newest: this.map.newest.num, called });
  }

  #observeReturn(returned: EventOf<'return'>): void {
    const { call, value } = returned;
    const asked = this.openChanges.get(call);
    this.openChanges.delete(call);
    if (asked) this.#watchers.notify('onChanged', asked, (value as Changed).num, returned);
    const called = this.#plans.get(call);
    if (called) this.#watchers.notify('onPlanned', { called, returned });
  }

  #observeSend(event: EventOf<'send'>): void {
    const { node: from, to, at, message, forged } = event;
    const request = parseStep(message);
    if (request) {
      const step = { ...request, from, to, at, event };
      this.#steps.set(step.call, step);
      if (!forged) this.#watchers.notify('onStep', step);
      return;
    }
    const said = parseStepReply(message);
    const step = said && this.#steps.get(said.call);
    if (said && step) this.#watchers.notify('onStepAnswered', { ...said, step, event });
    const operation = parseClientRequest(message)?.args.operation;
    if (!operation || operation.op === 'get' || configNumber(operation.key) === undefined) return;
    const write = `${configNumber(operation.key)} ${operation.value}`;
    if (!this.#writeRequests.has(write)) this.#writeRequests.set(write, event);
  }

  #observeDelivery({ message, delivery }: EventOf<'deliver'>): void {
    const request = parseStep(message);
    const step = request && this.#steps.get(request.call);
    if (step) this.#watchers.notify('onStepDelivered', step, delivery);
  }
}
