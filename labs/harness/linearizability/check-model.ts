import { canonical } from '../data/canonical.ts';
import type { Plain } from '../env.ts';
import { DEFAULT_BUDGET, type CheckOptions, type ModelOperation, type Verdict } from './history.ts';
import { IMPOSSIBLE, Search, type StateMachine } from './search.ts';
import { shrinkList } from './shrink-list.ts';

/** The sequential specification of an object, such as a queue or a lock. */
export type Model<State extends Plain, Input extends Plain, Output extends Plain> = {
  readonly initial: State;
  /**
   * Returns the state after the operation, or undefined if `output` is impossible in this state. An
   * undefined `output` means that the result is unknown, so any result is acceptable.
   */
  step(state: State, input: Input, output: Output | undefined): State | undefined;
  /** Whether an input never changes the state. Optional, but speeds up the search. */
  isRead?(input: Input): boolean;
};

export type ModelCheckOptions = CheckOptions & {
  /**
   * Limits all the work of a check, which includes explaining a violation. Unlike `budget`, it
   * allows for the size of the model's states, so it limits the time too.
   */
  readonly maxSteps?: number;
};

/** The steps that a check has left. Looking up a known transition is one step. */
type StepBudget = { left: number };

/** Asking the model costs this many steps, plus one for each character of the new state. */
const STEPS_PER_TRANSITION = 50;

/** Adapts a model for the search by numbering its states and memoizing its transitions. */
class ModelMachine<
  State extends Plain,
  Input extends Plain,
  Output extends Plain,
> implements StateMachine {
  readonly initial: number;
  readonly operations: readonly ModelOperation<Input, Output>[];
  readonly #model: Model<State, Input, Output>;
  readonly #budget: StepBudget;
  readonly #stateIds = new Map<string, number>();
  readonly #states: State[] = [];
  readonly #steps: number[][] = []; // Memoized next states, by state and then by operation.
  readonly #signatures: readonly string[]; // Each operation's input and output, serialized.

  constructor(
    model: Model<State, Input, Output>,
    operations: readonly ModelOperation<Input, Output>[],
    budget: StepBudget,
  ) {
    this.#model = model;
    this.#budget = budget;
    this.operations = operations;
    this.#signatures = operations.map(({ input, output }) =>
      canonical(output === undefined ? [input] : [input, output]),
    );
    this.initial = this.#idOf(model.initial);
  }

  #idOf(state: State): number {
    const text = canonical(state);
    this.#budget.left -= text.length;
    let id = this.#stateIds.get(text);
    if (id === undefined) {
      id = this.#states.push(state) - 1;
      this.#stateIds.set(text, id);
      this.#steps.push([]);
    }
    return id;
  }

  step(state: number, operation: number): number {
    const transitions = this.#steps[state] as number[];
    let nextId = transitions[operation];
    this.#budget.left -= nextId === undefined ? STEPS_PER_TRANSITION : 1;
    if (nextId === undefined) {
      const { input, output } = this.operations[operation] as ModelOperation<Input, Output>;
      const nextState = this.#model.step(this.#states[state] as State, input, output);
      nextId = nextState === undefined ? IMPOSSIBLE : this.#idOf(nextState);
      transitions[operation] = nextId;
    }
    return nextId;
  }

  isRead(operation: number): boolean {
    const { input } = this.operations[operation] as ModelOperation<Input, Output>;
    return this.#model.isRead?.(input) ?? false;
  }

  areEquivalent(a: number, b: number): boolean {
    return this.#signatures[a] === this.#signatures[b];
  }
}

/** Visits up to `maxVisits` configurations, but stops once the steps are used up. */
function runSearch(search: Search, maxVisits: number, steps: StepBudget): Verdict['status'] {
  const limit = search.visited + maxVisits;
  let status = search.run(0);
  while (status === 'unknown' && search.visited < limit && steps.left > 0) status = search.run(1);
  return status;
}

/** Checks whether a history is linearizable with respect to a model. */
export function checkModel<State extends Plain, Input extends Plain, Output extends Plain>(
  model: Model<State, Input, Output>,
  history: readonly ModelOperation<Input, Output>[],
  { budget = DEFAULT_BUDGET, maxSteps = Infinity }: ModelCheckOptions = {},
): Verdict {
  // The search needs the operations in call order. `operations[i]` is `history[indexes[i]]`.
  const indexes = history.map((_, i) => i);
  indexes.sort(
    (a, b) => (history[a] as { call: number }).call - (history[b] as { call: number }).call,
  );
  const operations = indexes.map((i) => history[i] as ModelOperation<Input, Output>);
  const steps = { left: maxSteps };
  const search = new Search(new ModelMachine(model, operations, steps));
  const status = runSearch(search, budget, steps);
  if (status === 'unknown') return { status };
  if (status === 'yes') return { status, order: search.order.map((i) => indexes[i] as number) };
  const isIllegal = (weakened: readonly ModelOperation<Input, Output>[]): boolean => {
    if (steps.left <= 0) return false;
    const next = new Search(new ModelMachine(model, weakened, steps));
    return runSearch(next, 2 * search.visited + 100, steps) === 'no';
  };
  const { core, blind } = findModelCore(operations, isIllegal);
  const results = core.filter((i) => !blind.includes(i)).map((i) => describe(operations[i]));
  return {
    status,
    reason: `There is no valid order in which ${results.join(' and ')}.`,
    core: core.map((i) => indexes[i] as number),
    blind: blind.map((i) => indexes[i] as number),
  };
}

const describe = (op: ModelOperation<Plain, Plain> | undefined): string =>
  `${op?.client} got ${JSON.stringify(op?.output)} for ${JSON.stringify(op?.input)}`;

/**
 * Finds a small set of operations (the core) that is enough to show the violation. With an
 * arbitrary model, no operation can simply be removed, since others may depend on it. Instead this
 * weakens operations, first by discarding their outputs and then by making them pending. `blind`
 * lists the operations in the core whose outputs don't matter.
 */
function findModelCore<Input, Output>(
  operations: readonly ModelOperation<Input, Output>[],
  isIllegal: (weakened: readonly ModelOperation<Input, Output>[]) => boolean,
): { core: readonly number[]; blind: readonly number[] } {
  const completed = operations
    .map((_, i) => i)
    .filter((i) => (operations[i] as { return: number }).return < Infinity);
  const weaken = (core: readonly number[], withOutput: readonly number[]) => {
    const [keepsReturn, keepsOutput] = [new Set(core), new Set(withOutput)];
    return operations.map((op, i) => ({
      ...op,
      output: keepsOutput.has(i) ? op.output : undefined,
      return: keepsReturn.has(i) ? op.return : Infinity,
    }));
  };
  const withOutput = shrinkList(completed, (kept) => isIllegal(weaken(completed, kept)));
  const keepsOutput = new Set(withOutput);
  const blind = shrinkList(
    completed.filter((i) => !keepsOutput.has(i)),
    (kept) => isIllegal(weaken([...withOutput, ...kept], withOutput)),
  );
  return { core: [...withOutput, ...blind].toSorted((a, b) => a - b), blind };
}
