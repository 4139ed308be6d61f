/** Collects the probes that ran in one *turn* (one node's handling of one event), call by call. */
import { groupBy } from '../../../util/group-by.ts';
import type { CallTree, Preview } from './call-tree.ts';
import type { Call } from './code-probes.ts';
import { LoopIterations } from './loop-iterations.ts';
import { isPrimitive, previewValues } from './preview-value.ts';
import { encodeBranch, OTHER_CALLS, type SiteVisit, MAX_VALUES } from '../../protocol/recording.ts';

/** A site's first 8 executions in a call are inspected, and up to 3 of their values are kept. */
const MAX_PREVIEWS = 8;
/** Only this many calls of a function are inspected in one turn. */
const MAX_CALLS = 32;

/** For each site, the IDs of the loops that contain it. See `ProbeSite.loops`. */
export type SiteLoops = readonly (readonly number[])[];

const NO_LOOPS: readonly number[] = [];

type Visit = { -readonly [K in keyof SiteVisit]: SiteVisit[K] } & { values: string[] };

export class TurnVisits {
  /** In order of first execution. */
  #visits: Visit[] = [];
  readonly #byCall = new Map<number, Map<number, Visit>>();
  /** The inspected calls of each function. */
  readonly #inspected = new Map<number, Set<number>>();
  readonly #iterations = new Map<number, LoopIterations>();
  readonly #tree: CallTree;
  readonly #loops: SiteLoops;

  constructor(tree: CallTree, loops: SiteLoops) {
    this.#tree = tree;
    this.#loops = loops;
  }

  get all(): readonly Visit[] {
    return this.#visits;
  }

  /** Whether a call's visits are listed under its own ID. */
  has(call: number): boolean {
    return this.#byCall.has(call);
  }

  #admit(call: Call | undefined): number {
    if (!call) return OTHER_CALLS;
    const inspected = this.#inspected.get(call.funcIndex) ?? new Set();
    this.#inspected.set(call.funcIndex, inspected);
    if (inspected.size < MAX_CALLS) inspected.add(call.id);
    return inspected.has(call.id) ? call.id : OTHER_CALLS;
  }

  #find(call: number, site: number): Visit {
    const sites = this.#byCall.get(call) ?? new Map<number, Visit>();
    this.#byCall.set(call, sites);
    let visit = sites.get(site);
    if (!visit) {
      sites.set(site, (visit = { site, call, count: 0, values: [], outcomes: 0 }));
      this.#visits.push(visit);
    }
    return visit;
  }

  /** Most calls repeat nothing, so their iterations are tracked only from the first repeat on. */
  #findIterations({ call, count }: Visit): LoopIterations | undefined {
    let iterations = this.#iterations.get(call);
    if (iterations || count === 0 || call === OTHER_CALLS) return iterations;
    this.#iterations.set(call, (iterations = new LoopIterations()));
    for (const { site, values } of this.#byCall.get(call)?.values() ?? [])
      iterations.add(site, values[0]);
    return iterations;
  }

  /** Counts an execution of a site. `values` and `outcome` are those of `ProbeListener.visit`. */
  add(call: Call | undefined, site: number, values?: readonly unknown[], outcome?: boolean): Visit {
    const visit = this.#find(this.#admit(call), site);
    const iterations = this.#findIterations(visit);
    visit.count++;
    // Bit flags: 1 if the condition was ever true, 2 if it was ever false.
    const outcomes = visit.outcomes | (outcome === undefined ? 0 : outcome ? 1 : 2);
    let preview: Preview;
    if (visit.call !== OTHER_CALLS) {
      // Always record the values when a condition has a new outcome, as on a loop's last iteration.
      const isNewOutcome = outcomes !== visit.outcomes;
      const isInspected = isNewOutcome || visit.count <= MAX_PREVIEWS;
      const text = values && isInspected ? previewValues(values, outcome) : undefined;
      const hasRoom = isNewOutcome || visit.values.length < MAX_VALUES;
      if (text !== undefined && hasRoom && visit.values.at(-1) !== text) visit.values.push(text);

      // A primitive can't change, so its preview can wait until it turns out to be needed.
      const canWait = text === undefined && values?.every(isPrimitive);
      preview = canWait && values ? () => previewValues(values, outcome) : text;
      iterations?.add(site, preview);
    }
    if (call) this.#tree.switchTo(call);
    this.#tree.reach(site, this.#loops[site] ?? NO_LOOPS, values === undefined, preview);
    visit.outcomes = outcomes;
    return visit;
  }

  /**
   * Keeps each function's first few calls, those that took a new path, and the `wanted` ones. The
   * rest are only counted, which keeps recordings small.
   */
  compact(wanted: ReadonlySet<number>): void {
    for (const [call, iterations] of this.#iterations)
      for (const [site, values] of iterations.listValues())
        this.#find(call, site).iterations = values;

    const dropped = new Set<number>();
    for (const calls of this.#inspected.values()) {
      if (calls.size <= MAX_VALUES) continue;
      const listPath = (call: number): string =>
        [...(this.#byCall.get(call)?.values() ?? [])].map(encodeBranch).join();
      const first = [...calls].slice(0, MAX_VALUES);
      for (const [, ...repeats] of groupBy([...calls], listPath).values())
        for (const call of repeats)
          if (!wanted.has(call) && !first.includes(call)) dropped.add(call);
    }
    if (dropped.size === 0) return;
    for (const { site, count, outcomes } of this.#visits.filter(({ call }) => dropped.has(call))) {
      const others = this.#find(OTHER_CALLS, site);
      others.count += count;
      others.outcomes |= outcomes;
    }
    this.#visits = this.#visits.filter(({ call }) => !dropped.has(call));
    for (const call of dropped) this.#byCall.delete(call);
  }
}
