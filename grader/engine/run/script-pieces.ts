import {
  reliableLink,
  type DatagramName,
  type Fate,
  type FaultKind,
  type NodeId,
  type Script,
  type ScriptStep,
} from '#harness';

/**
 * A part of a script (a recorded run) that the shrinker can remove on its own. Nodes are never
 * removed: that would be an outage that the scenario didn't inject, and could trigger another bug.
 */
export type ScriptPiece =
  /** A fault started by `script.steps[step]`. `nth` is its index in that step's plan, or 0. */
  | {
      readonly kind: 'fault';
      readonly fault: FaultKind;
      readonly step: number;
      readonly nth: number;
    }
  | { readonly kind: 'forged'; readonly step: number }
  | { readonly kind: DatagramFault; readonly datagram: DatagramName }
  /** The run's initial network settings. */
  | { readonly kind: 'network' }
  /** The recorded latencies. Without them, datagrams take the network's default time. */
  | { readonly kind: 'latencies' }
  /** A call from the application. */
  | { readonly kind: 'operation'; readonly step: number };

/** The faults in a datagram's *fate* (what the network did to it). `again` is a duplicate. */
export const DATAGRAM_FAULTS = ['lost', 'held', 'altered', 'late', 'again'] as const;
export type DatagramFault = (typeof DATAGRAM_FAULTS)[number];

/** `faults` are those that aren't tied to one datagram, such as crashes and partitions. */
export type ScriptPieces = {
  readonly faults: readonly ScriptPiece[];
  readonly operations: readonly ScriptPiece[];
  readonly datagramFaults: readonly ScriptPiece[];
};

export function splitIntoPieces({ steps, fates, network }: Script): ScriptPieces {
  const faults = steps.flatMap(({ action }, step): ScriptPiece[] => {
    if (action.do === 'plan')
      return action.plan.map((fault, nth) => ({ kind: 'fault', fault, step, nth }));
    if (action.do === 'begin') return [{ kind: 'fault', fault: action.fault, step, nth: 0 }];
    return action.do === 'forge' ? [{ kind: 'forged', step }] : [];
  });
  const hasCustomNetwork =
    network !== reliableLink && JSON.stringify(network) !== JSON.stringify(reliableLink);
  return {
    faults: hasCustomNetwork ? [...faults, { kind: 'network' }] : faults,
    operations: steps.flatMap(({ action }, step): ScriptPiece[] =>
      action.do === 'invoke' ? [{ kind: 'operation', step }] : [],
    ),
    datagramFaults: fates.flatMap(([datagram, fate]) =>
      DATAGRAM_FAULTS.filter((kind) => fate[kind] !== undefined).map((kind) => ({
        kind,
        datagram,
      })),
    ),
  };
}

export const addedNodes = ({ steps }: Script): NodeId[] =>
  steps.flatMap(({ action }) => (action.do === 'add' ? [action.node] : []));

function pieceKey(piece: ScriptPiece): string {
  switch (piece.kind) {
    case 'fault':
      return `step ${piece.step} ${piece.nth}`;
    case 'forged':
    case 'operation':
      return `step ${piece.step} 0`;
    case 'network':
    case 'latencies':
      return piece.kind;
    default:
      return `${piece.kind} ${piece.datagram}`;
  }
}

function fateWithout(fate: Fate, isRemoved: (kind: keyof Fate) => boolean): Fate {
  const kept = Object.entries(fate).filter(([key]) => !isRemoved(key as keyof Fate));
  return Object.fromEntries(kept) as Fate;
}

export function removePieces(script: Script, pieces: readonly ScriptPiece[]): Script {
  const removedKeys = new Set(pieces.map(pieceKey));
  const isRemoved = (...parts: (string | number)[]): boolean => removedKeys.has(parts.join(' '));
  const steps = script.steps.flatMap((step, i): ScriptStep[] => {
    const { action } = step;
    if (action.do === 'plan') {
      const plan = action.plan.filter((fault, nth) => !isRemoved('step', i, nth));
      return [{ ...step, action: { ...action, plan } }];
    }
    return isRemoved('step', i, 0) ? [] : [step];
  });
  const dropsLatencies = isRemoved('latencies');
  const editedNames = new Set(pieces.map((piece) => ('datagram' in piece ? piece.datagram : '')));
  const isRemovedFrom = (name: DatagramName) => (kind: keyof Fate) =>
    kind === 'latency' ? dropsLatencies : isRemoved(kind, name);
  const fates = script.fates.map((entry) => {
    const [name, fate] = entry;
    return dropsLatencies || editedNames.has(name)
      ? ([name, fateWithout(fate, isRemovedFrom(name))] as const)
      : entry;
  });
  return { ...script, ...(isRemoved('network') && { network: reliableLink }), steps, fates };
}

/** Truncates a script at time `at`, usually the time of the violation. */
export function cutScriptAt(script: Script, at: number): Script {
  const steps = script.steps.flatMap((step): ScriptStep[] => {
    const { action } = step;
    if (step.at > at) return [];
    if (action.do !== 'plan') return [step];
    const plan = action.plan.filter((fault) => fault.when !== undefined || fault.at <= at);
    return plan.length > 0 ? [{ ...step, action: { ...action, plan } }] : [];
  });
  return { ...script, until: at, steps };
}

export const limitEvents = (script: Script, max: number): Script => ({
  ...script,
  limits: { ...script.limits, events: Math.min(script.limits.events, max) },
});

/** Drops the scenario's notes, which may describe pieces that were removed. */
export const removeNotes = (script: Script): Script => ({
  ...script,
  steps: script.steps.filter(({ action }) => action.do !== 'note'),
});

/** Lists all removable pieces except the application's calls and the recorded latencies. */
export const listScriptFaults = (script: Script): readonly ScriptPiece[] => {
  const { faults, datagramFaults } = splitIntoPieces(script);
  return [...faults, ...datagramFaults];
};
