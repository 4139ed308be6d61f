/** Decides the verdict of a single run from how it ended, and describes hangs and exceptions. */
import {
  UNHANDLED_REJECTION,
  type EventOf,
  type NodeId,
  type RunEnd,
  type TraceEvent,
  type World,
} from '#harness';
import { isFrozenError } from '../../kit/frozen-error.ts';
import type { Violation } from '../../kit/monitor.ts';
import type { RunOutcome } from '../../kit/lab-kit.ts';
import { formatInteger } from '../../kit/values.ts';
import type { BusiestNode } from './event-sampler.ts';

/** Tracks the scenario's pending calls, dropping those to a node that has since crashed. */
export class UnansweredCalls {
  readonly #pending = new Map<number, EventOf<'invoke'>>();

  observe(event: TraceEvent): void {
    if (event.type === 'invoke') this.#pending.set(event.call, event);
    else if (event.type === 'return') this.#pending.delete(event.call);
    else if (event.type === 'crash')
      for (const { call, node } of this.#pending.values())
        if (node === event.node) this.#pending.delete(call);
  }

  get first(): EventOf<'invoke'> | undefined {
    return this.#pending.values().next().value;
  }
}

/** The rule ID reported for a run that never finishes. */
export const TERMINATION_RULE = 'run-ends';

/** The rule ID under which a scenario's failed assertion is reported. */
export const ASSERTION = 'assertion';

/**
 * Finds a node whose CPU was busy for most of the run. Such a node can make a run time out while no
 * call appears to be pending, because the trace doesn't show the calls in its queue.
 */
export function findCpuBoundNode({ nodes, kernel }: World): NodeId | undefined {
  return [...nodes].find(([, { life }]) => (life?.processor.busyFor ?? 0) > kernel.now / 2)?.[0];
}

/**
 * Decides a run's verdict. `step` is set if the program reached that step's `todo`, and `stack` if
 * it threw. The last three arguments determine which node to blame if the run never finished.
 */
export function concludeRun(
  violation: Violation | undefined,
  step: string | undefined,
  stack: string | undefined,
  run: RunEnd,
  pending: EventOf<'invoke'> | undefined,
  mostEventsNode: BusiestNode | undefined,
  cpuBoundNode: NodeId | undefined,
): Conclusion {
  const stackField = stack === undefined ? {} : { stack };
  if (step !== undefined) return { verdict: 'not-started', step, ...stackField };
  if (violation) return { verdict: 'fail', violation, ...stackField };
  if (run.error !== undefined) {
    // The scenario itself threw, so it is `broken` and the program isn't at fault.
    const trace = (run.error as Error)?.stack;
    return { verdict: 'broken', error: String(run.error), ...(trace && { stack: String(trace) }) };
  }
  if (run.end === 'done') return { verdict: 'pass' };
  if (run.end === 'stopped') return { verdict: 'broken', error: 'the run was stopped' };
  if (run.end === 'out-of-events') return failForEventLimit(run, pending, mostEventsNode);
  if (run.end === 'out-of-time' && cpuBoundNode !== undefined) {
    const why = `${STALL_REASONS[run.end]}: ${cpuBoundNode} was busy for most of it. ${BUSY_HINT}`;
    return { verdict: 'fail', violation: blameForHang(cpuBoundNode, run, undefined, why) };
  }
  // No call to the program is pending, so the scenario itself is stuck.
  if (!pending)
    return {
      verdict: 'broken',
      error: `${STALL_REASONS[run.end]}: no call to a node is pending`,
    };
  const why = `${STALL_REASONS[run.end]}: is there a promise that never resolves?`;
  return { verdict: 'fail', violation: blameForHang(pending.node, run, pending, why) };
}

type Conclusion = Pick<RunOutcome, 'verdict'> & Partial<RunOutcome>;

function blameForHang(
  node: NodeId,
  { at }: RunEnd,
  pending: EventOf<'invoke'> | undefined,
  why: string,
): Violation {
  const prefix = pending
    ? `${pending.method} of ${pending.node}, called at ${pending.at} ms, has not settled, and `
    : '';
  return { rule: TERMINATION_RULE, node, at, text: prefix + why, proof: [] };
}

/** Fails a run that exceeded the event limit, naming the node that produced the most events. */
function failForEventLimit(
  run: RunEnd,
  pending: EventOf<'invoke'> | undefined,
  mostEventsNode: BusiestNode | undefined,
): Conclusion {
  const summary = `the run had ${formatInteger(run.events)} events without finishing`;
  if (!mostEventsNode) {
    const why = `${summary}: does something send, sleep or call in a tight loop?`;
    return {
      verdict: 'fail',
      violation: blameForHang(pending?.node ?? '', run, pending, why),
    };
  }
  const { node, text, stack } = mostEventsNode;
  const why = `${summary}: ${text}. Is there a tight loop?`;
  return { verdict: 'fail', violation: blameForHang(node, run, pending, why), stack };
}

const STALL_REASONS = {
  stuck: 'no more events can happen, but the scenario is still waiting',
  'out-of-time': 'the scenario did not finish within its virtual time limit',
} as const;

const BUSY_HINT = 'Do messages arrive faster than it can finish its env.work calls and saves?';

const describeNonError = (thrown: string): string =>
  `${thrown}, which is not an Error: use throw new Error(…) to get a stack trace`;

/**
 * The error types that JavaScript, `assert` and the harness throw for bugs. The report doesn't
 * suggest catching these, since that would only hide the bug.
 */
const PROGRAMMING_ERROR = /^(Type|Range|Reference|Syntax|URI|Internal|Assertion|NotPlain)Error$/;

const REJECTION_HINT =
  '. Fix the cause. If the rejection is intended, handle it in the event in which it happens.';

/**
 * The hint for a program that uses Object.prototype as data. We recognize that case by the error
 * message, because the sandbox makes the prototype's `constructor` a getter.
 */
const INHERITED_KEY =
  ' This value is what a plain object returns for the key "__proto__". Store user-supplied keys ' +
  'in a Map, and send or save it as an array of entries.';

const FROZEN_HINT = '. If the node received or loaded this data, it is frozen, so copy it first.';

export function describeThrown({ node, where, error }: EventOf<'bug'>): string {
  const what =
    error.name === 'thrown' ? describeNonError(error.message) : `${error.name}: ${error.message}`;
  const text = `${node} threw in ${where}: ${what}`;
  if (error.message.includes('.constructor is a getter')) return text + INHERITED_KEY;
  if (isFrozenError(error)) return text.replace(/\.?$/, FROZEN_HINT);
  const mayBeDeliberate = where === UNHANDLED_REJECTION && !PROGRAMMING_ERROR.test(error.name);
  return mayBeDeliberate ? text.replace(/[.!?]?$/, REJECTION_HINT) : text;
}
