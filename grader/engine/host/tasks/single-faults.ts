/** Lists the faults to try on a script (a recorded run), and injects them into it. */
import type { DatagramName, Fate, NodeId, Script, ScriptStep, TraceEvent } from '#harness';
import type { ExploredFaultKind } from '../../../kit/scenario.ts';
import { addedNodes } from '../../run/script-pieces.ts';

export type SingleFault =
  | { readonly kind: MessageFault; readonly datagram: DatagramName }
  /** A fault in a message that the scenario itself sends. `step` is the sending script step. */
  | { readonly kind: MessageFault; readonly step: number }
  | { readonly kind: 'crash'; readonly node: NodeId; readonly at: number };
type MessageFault = Exclude<ExploredFaultKind, 'crash'>;

/** A message can be lost, duplicated (`again`) or delayed (`late`). */
const MESSAGE_FAULTS: readonly MessageFault[] = ['lost', 'again', 'late'];
const MICROS_PER_MS = 1000;
/** How long a crashed node stays down. */
const DOWNTIME_MS = 5;

const findEndTime = ({ steps, until = 0 }: Script): number =>
  steps.find(({ action }) => action.do === 'finish')?.at ?? until;

/**
 * Lists the crashes to try: one right after each message delivery and each completed save. Nodes in
 * `reliableNodes` are never crashed.
 */
function listCrashes(
  script: Script,
  events: readonly TraceEvent[],
  reliableNodes: readonly NodeId[],
): SingleFault[] {
  const nodes = addedNodes(script).filter((node) => !reliableNodes.includes(node));
  const crashes = events.flatMap((event) =>
    (event.type === 'deliver' || event.type === 'durable') && nodes.includes(event.node)
      ? [{ kind: 'crash', node: event.node, at: event.at + 1 / MICROS_PER_MS } as const]
      : [],
  );
  const keys = crashes.map(({ node, at }) => `${node} ${at}`);
  return crashes.filter((_, i) => keys.indexOf(keys[i] ?? '') === i);
}

/** Lists every single fault: losing, duplicating or delaying a message, or crashing a node. */
export function listSingleFaults(
  script: Script,
  events: readonly TraceEvent[],
  reliableNodes: readonly NodeId[] = [],
): SingleFault[] {
  // `fates` records what the network did to each datagram.
  const delivered = script.fates.filter(([, { lost, held }]) => !lost && !held);
  const forged = script.steps.flatMap(({ action }, step) => (action.do === 'forge' ? [step] : []));
  return [
    ...delivered.flatMap(([datagram]) => MESSAGE_FAULTS.map((kind) => ({ kind, datagram }))),
    ...forged.flatMap((step) => MESSAGE_FAULTS.map((kind) => ({ kind, step }))),
    ...listCrashes(script, events, reliableNodes),
  ];
}

/** Returns the plan at an index. Single faults come first, then pairs. */
export function findPlan(faults: readonly SingleFault[], index: number): readonly SingleFault[] {
  const single = faults[index];
  if (single) return [single];
  let pairIndex = index - faults.length;
  for (const [i, first] of faults.entries()) {
    const laterFaults = faults.length - 1 - i;
    const second = pairIndex < laterFaults ? faults[i + 1 + pairIndex] : undefined;
    if (second) return [first, second];
    pairIndex -= laterFaults;
  }
  throw new RangeError(`there is no plan ${index}`);
}

/** Applies a fault to a datagram's *fate*, the record of whether and when it arrives. */
function changeFate(fate: Fate, kind: MessageFault, delayMicros: number): Fate {
  if (kind === 'lost') return { lost: 'loss' };
  if (fate.lost) return fate;
  const { latency = 0, late = 0 } = fate;
  if (kind === 'late') return { ...fate, late: late + delayMicros };
  return { ...fate, again: latency + late + delayMicros };
}

function changeStep(step: ScriptStep, kind: MessageFault, delay: number): ScriptStep[] {
  const { action } = step;
  if (action.do !== 'forge' || kind === 'lost') return [];
  const delayed = { ...step, action: { ...action, after: action.after + delay } };
  return kind === 'late' ? [delayed] : [step, delayed];
}

/** Injects faults. Late and duplicate messages arrive half a run later, so the run is extended. */
export function addFaults(script: Script, plan: readonly SingleFault[]): Script {
  const end = findEndTime(script);
  const delay = end / 2;
  const fates = script.fates.map(([name, fate]) => {
    const faults = plan.filter((fault) => 'datagram' in fault && fault.datagram === name);
    const changed = faults.reduce(
      (prior, { kind }) =>
        kind === 'crash' ? prior : changeFate(prior, kind, delay * MICROS_PER_MS),
      fate,
    );
    return [name, changed] as const;
  });
  const steps = script.steps.flatMap((step, i): ScriptStep[] => {
    if (step.action.do === 'finish') return [{ ...step, at: end + delay }];
    return plan.reduce<ScriptStep[]>(
      (copies, fault) =>
        'step' in fault && fault.step === i
          ? copies.flatMap((copy) => changeStep(copy, fault.kind, delay))
          : copies,
      [step],
    );
  });
  const crashes = plan.flatMap((fault, i): ScriptStep[] => {
    if (fault.kind !== 'crash') return [];
    const { node, at } = fault;
    const action = {
      do: 'begin',
      id: `x${i}`,
      fault: { kind: 'crash', node },
      for: DOWNTIME_MS,
    } as const;
    return [{ at, after: 0, action }];
  });
  const ordered = [...steps, ...crashes].toSorted((a, b) => a.at - b.at);
  return { ...script, fates, steps: ordered, until: end + delay + 1 };
}
