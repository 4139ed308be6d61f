import type {
  Fault,
  FaultKind,
  Intervention,
  InterventionKind,
  Millis,
  NodeId,
  World,
} from '#harness';

/** Identifies a datagram. `number` is its zero-based position among those sent on its link. */
export type MessageName = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly number: number;
};

/**
 * A change to one message. `at` is the point in the run where the reader made the change. A
 * `release` takes effect at that time, and all other changes apply when the message is sent.
 */
export type MessageChange = MessageName & { readonly at?: Millis } & (
    | { readonly do: 'lose' }
    /** Deliver the message even if the scenario would intercept it. */
    | { readonly do: 'pass' }
    | { readonly do: 'delay'; readonly by: Millis }
    /**
     * `hold` keeps the message until it's released. `copy` lets it through and holds a duplicate.
     */
    | { readonly do: 'hold' | 'copy' }
    | { readonly do: 'release'; readonly at: Millis }
  );

/**
 * An action that happens at time `at`. `for` is a fault's duration. If it's omitted, the fault
 * lasts until a `restart` or a `heal`.
 */
export type FaultChange = { readonly at: Millis; readonly for?: Millis } & (
  | { readonly do: 'crash' | 'pause' | 'restart' | 'timeout'; readonly node: NodeId }
  /** Partitions or reconnects two groups, each a comma-separated list of node IDs. */
  | { readonly do: 'cut' | 'heal'; readonly group: string; readonly rest: string }
  /** Makes a client call on a node. */
  | { readonly do: 'call'; readonly node: NodeId; readonly method: string }
);

/** A reader's modification to a run. It is plain data, so it can be encoded in a URL. */
export type RunChange = MessageChange | FaultChange;

export type RunChanges = {
  /** Overrides the play's default seed. */
  readonly seed?: string;
  /** How long to keep running after the scenario ends. */
  readonly longer: Millis;
  readonly list: readonly RunChange[];
};

export const NO_CHANGES: RunChanges = { longer: 0, list: [] };

export const isChanged = ({ seed, longer, list }: RunChanges): boolean =>
  seed !== undefined || longer > 0 || list.length > 0;

export const isSameMessage = (one: MessageName, other: RunChange): boolean =>
  'number' in other &&
  one.from === other.from &&
  one.to === other.to &&
  one.number === other.number;

/**
 * Adds a change. It replaces an earlier change to the same message, except that delays accumulate
 * and a release is simply appended.
 */
export function addChange(changes: RunChanges, change: RunChange): RunChanges {
  const { list } = changes;
  if (!('number' in change) || change.do === 'release')
    return { ...changes, list: [...list, change] };
  const before = list.find((one) => isSameMessage(change, one));
  const others = list.filter((one) => one !== before);
  const addsUp = change.do === 'delay' && before?.do === 'delay';
  const merged = addsUp ? { ...change, by: before.by + change.by } : change;
  return { ...changes, list: [...others, merged] };
}

export const removeChange = (changes: RunChanges, change: RunChange): RunChanges => ({
  ...changes,
  list: changes.list.filter((one) => one !== change),
});

/** Lists the links between the two sides of a partition. */
export const listLinks = ({ group, rest }: { group: string; rest: string }): [NodeId, NodeId][] =>
  group.split(',').flatMap((a) => rest.split(',').map((b): [NodeId, NodeId] => [a, b]));

/** Returns a key for the link between two nodes, regardless of direction. */
export const nameLink = (a: NodeId, b: NodeId): string => [a, b].toSorted().join(' ');

/** Converts a change that has a duration to a simulator fault. Returns undefined for the others. */
function toLastingFault(change: FaultChange): FaultKind | undefined {
  if (change.for === undefined) return undefined;
  if (change.do === 'crash' || change.do === 'pause') return { kind: change.do, node: change.node };
  if (change.do !== 'cut') return undefined;
  return { kind: 'halves', groups: [change.group.split(','), change.rest.split(',')] };
}

function toIntervention(change: MessageChange): InterventionKind {
  if (change.do === 'lose') return { kind: 'block' };
  if (change.do === 'hold' || change.do === 'copy')
    return { kind: 'hold', copy: change.do === 'copy' };
  return { kind: 'delay', by: change.do === 'delay' ? change.by : 0 };
}

/** Performs the client call for a `call` change. */
export type MakeCall = (node: NodeId, method: string) => void;

function perform(world: World, change: FaultChange, cuts: Set<string>, call?: MakeCall): void {
  if ('group' in change) {
    for (const [a, b] of listLinks(change)) {
      const id = nameLink(a, b);
      if (change.do === 'heal' && cuts.delete(id)) world.endFault(id);
      if (change.do === 'heal' || cuts.has(id)) continue;
      cuts.add(id);
      world.beginFault({ kind: 'halves', groups: [[a], [b]] }, { id });
    }
    return;
  }
  const { node } = change;
  if (!world.nodes.has(node)) return;
  if (change.do === 'call') call?.(node, change.method);
  else if (change.do === 'crash') world.crash(node);
  else if (change.do === 'restart') world.startNode(node);
  else world.beginFault({ kind: change.do, node }, { id: `${change.do} ${change.at}` });
}

/** Schedules the reader's changes in the simulator. Call this before the scenario starts. */
export function applyChanges(world: World, list: readonly RunChange[], call?: MakeCall): void {
  const plan: Fault[] = [];
  const cuts = new Set<string>();
  const taken = new Map<string, Intervention>();
  const schedule = (at: Millis, act: () => void): void =>
    world.kernel.scheduleStoryEvent(Math.round(at * 1000), () => (act(), true));
  for (const change of list) {
    if ('number' in change) {
      const { from, to, number } = change;
      const name = `${from} ${to} ${number}`;
      if (change.do === 'release') schedule(change.at, () => taken.get(name)?.release());
      else taken.set(name, world.intervene(toIntervention(change), { from, to, number }));
      continue;
    }
    const fault = toLastingFault(change);
    const id = `reader-${plan.length + 1}`;
    if (fault) plan.push({ ...fault, id, at: change.at, for: change.for ?? 0 });
    else schedule(change.at, () => perform(world, change, cuts, call));
  }
  if (plan.length > 0) world.schedulePlan(plan);
}

const joinNames = (names: string): string => names.replaceAll(',', ' ');

const WORDS: Readonly<Record<RunChange['do'], string>> = {
  lose: 'is lost',
  pass: 'arrives',
  delay: 'arrives',
  hold: 'is held',
  copy: 'is copied',
  release: 'is released',
  crash: 'crashes',
  pause: 'pauses',
  restart: 'restarts',
  timeout: 'times out',
  call: 'is called',
  cut: '|',
  heal: 'reaches',
};

/** Describes a change, for example "message 1 from n1 to n2 is lost". */
export function describeChange(change: RunChange): string {
  const words = WORDS[change.do];
  if ('number' in change) {
    const later = change.do === 'delay' ? ` ${change.by} ms later` : '';
    return `message ${change.number + 1} from ${change.from} to ${change.to} ${words}${later}`;
  }
  const what =
    'group' in change
      ? `${joinNames(change.group)} ${words} ${joinNames(change.rest)}`
      : `${change.node} ${words}`;
  const lasting = change.for === undefined ? '' : `, for ${change.for} ms`;
  return `${what} at ${Math.round(change.at)} ms${lasting}`;
}
