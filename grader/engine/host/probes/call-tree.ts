/**
 * Records which call made which in one *turn* (one node's handling of one event). A loop's
 * iteration counts as a call, because a turn may use either to work through a batch.
 */
import type { Call } from './code-probes.ts';

/** A value's preview, or a function that formats it if it turns out to be needed. */
export type Preview = string | (() => string) | undefined;

/** A call, an iteration of a loop, or the whole turn. */
export type Scope = {
  /** The loop's ID or, for a call, a negative number that stands for its function. */
  readonly key: number;
  /** The ID of the call that it is, or is part of. */
  readonly call: number;
  readonly parent: Scope | undefined;
  /** Scopes are numbered as they begin. */
  readonly order: number;
  /** How many children it has with each key. */
  counts?: Map<number, number>;
  /** For an iteration, the sites that ran in it. Those of an inner loop have no preview. */
  readonly previews?: Map<number, Preview>;
  /** Whether an iteration got as far as a statement. The test that ends a loop doesn't. */
  isCounted?: true;
  /** The scope that returned what this one awaited or, for a short callback, that called it. */
  source?: Scope | undefined;
};

/** A call or a short callback that is running. */
type Frame = {
  readonly scope: Scope;
  /** The iterations that it is in, outermost first. */
  readonly iterations: Scope[];
  /** For a callback, the scope that called it. */
  readonly caller?: Scope | undefined;
};

/** Limits the scopes that are listed for a turn that never seems to end. */
const MAX_LISTED = 2000;

export class CallTree {
  readonly root: Scope = { key: 0, call: 0, parent: undefined, order: 0 };
  /** The last call that ended or paused with no caller in the student's code. */
  lastOutermost: Scope | undefined;
  /** The scopes that ran one of their loops more than once. */
  readonly loopOwners = new Set<Scope>();
  readonly #frames = new Map<number, Frame>();
  readonly #stack: Frame[] = [];
  #size = 0;

  /** The `order` of the latest scope. */
  get size(): number {
    return this.#size;
  }

  /** The innermost scope that is running. */
  get current(): Scope | undefined {
    const frame = this.#stack.at(-1);
    return frame?.iterations.at(-1) ?? frame?.scope;
  }

  /** Lists the turn's first `MAX_LISTED` calls, in order. */
  listCalls(): Scope[] {
    return [...this.#frames.values()].map(({ scope }) => scope);
  }

  #count({ parent = this.root, key }: Scope): void {
    const count = (parent.counts?.get(key) ?? 0) + 1;
    (parent.counts ??= new Map()).set(key, count);
    if (key >= 0 && count === 2 && this.loopOwners.size < MAX_LISTED) this.loopOwners.add(parent);
  }

  /** @param parent the call's parent, if this is its first appearance in the turn */
  #findFrame({ id, funcIndex }: Call, parent: Scope): Frame {
    const known = this.#frames.get(id) ?? this.#stack.findLast(({ scope }) => scope.call === id);
    if (known) return known;
    const scope = { key: -1 - funcIndex, call: id, parent, order: ++this.#size };
    const frame = { scope, iterations: [] };
    this.#count(scope);
    if (this.#frames.size < MAX_LISTED) this.#frames.set(id, frame);
    return frame;
  }

  #findDepth({ id }: Call): number {
    return this.#stack.findLastIndex(({ scope }) => scope.call === id);
  }

  /** Makes a call the running one. It may be new, or be continuing after a `yield`. */
  switchTo(call: Call): void {
    if (this.#stack.at(-1)?.scope.call === call.id) return;
    const depth = this.#findDepth(call);
    if (depth < 0) this.#stack.push(this.#findFrame(call, this.current ?? this.root));
    else this.#stack.length = depth + 1;
  }

  /** Begins a short callback, which counts as an iteration of the call that created it. */
  enterCallback(creator: Call): void {
    const { scope, iterations } = this.#findFrame(creator, this.root);
    this.#stack.push({ scope, iterations: [...iterations], caller: this.current });
  }

  /** Continues a call after an `await`, when none of its callers is running any more. */
  resume(call: Call): void {
    this.#stack.length = 0;
    this.switchTo(call);
  }

  /** Ends a call or a short callback, or pauses a call at an `await`. */
  leave(call: Call): void {
    const depth = this.#findDepth(call);
    if (depth === 0) this.lastOutermost = this.#stack[0]?.scope;
    if (depth >= 0) this.#stack.length = depth;
  }

  /**
   * Notes that the running call reached a site in these loops, outermost first. An iteration ends
   * when one of its sites runs again.
   */
  reach(site: number, loops: readonly number[], isStatement: boolean, preview: Preview): void {
    const frame = this.#stack.at(-1);
    if (!frame) return;
    const { scope, iterations, caller } = frame;
    let depth = 0;
    while (depth < loops.length && iterations[depth]?.key === loops[depth]) depth++;
    if (depth === loops.length && iterations[depth - 1]?.previews?.has(site)) depth--;
    if (iterations.length > depth) iterations.length = depth;

    for (const [i, key] of loops.entries()) {
      const iteration = (iterations[i] ??= {
        key,
        call: scope.call,
        parent: iterations[i - 1] ?? scope,
        order: ++this.#size,
        previews: new Map(),
        source: caller,
      });
      iteration.previews?.set(site, i === loops.length - 1 ? preview : undefined);
      if (iteration.isCounted || !isStatement) continue;
      iteration.isCounted = true;
      this.#count(iteration);
    }
  }
}

/**
 * Lists a scope with all that led to it: its callers, and the sources of their values. A source is
 * left out if it is in another call or iteration of something on the list, as in a retry loop.
 */
export function listCauses(origin: Scope | undefined): Set<Scope> {
  const causes = new Set<Scope>();
  const addChain = (first: Scope | undefined): void => {
    const chain: Scope[] = [];
    for (let scope = first; scope && !causes.has(scope); scope = scope.parent) chain.push(scope);
    const isKnown = ({ key }: Scope): boolean => causes.values().some((cause) => cause.key === key);
    if (!chain.some(isKnown)) for (const scope of chain) causes.add(scope);
  };
  addChain(origin);
  for (const { source } of causes) addChain(source);
  return causes;
}
