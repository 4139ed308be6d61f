/** Finds the parts of an instructor's tests that no run reaches, and that so test nothing. */
import type { Rule } from '../kit/monitor.ts';
import { escapeControlChars } from '../util/escape-control-chars.ts';
import { groupBy } from '../util/group-by.ts';
import type { TaskRunner } from '../engine/parent/pool/host-pool.ts';
import type { ScenarioResult, UsedNames } from '../engine/protocol/messages.ts';
import { findSourceLine } from './find-source-line.ts';
import { formatPlace } from './read-modules.ts';

const listNames = (results: readonly ScenarioResult[], kind: keyof UsedNames): string[] =>
  [...new Set(results.flatMap(({ names }) => names?.[kind] ?? []))].toSorted();

const formatNames = (names: readonly string[]): string =>
  escapeControlChars(names.join(', ')) || 'none';

const hasPassed = ({ passed }: ScenarioResult): boolean => passed > 0;

const CUT_SHORT = ' The correct program failed, so its runs may just have ended too early.';

function findUnknownNodes(id: string, results: readonly ScenarioResult[]): string[] {
  const nodes = listNames(results, 'nodes');
  const unknown = listNames(results, 'faulted').filter((node) => !nodes.includes(node));
  if (unknown.length === 0) return [];
  return [
    `scenarios/${id}.ts: a fault names ${formatNames(unknown)}, but there is no such node. ` +
      `The nodes are: ${formatNames(nodes)}.${results.some(hasPassed) ? '' : CUT_SHORT}`,
  ];
}

/** What is wrong with a call, and its stack frame. */
type Complaint = { readonly frame: string; readonly text: string };

function findIdleFilters(id: string, results: readonly ScenarioResult[]): Complaint[] {
  const uses = results.flatMap(({ filters = {} }) => Object.entries(filters));
  const text =
    `this fault filter never matched a message in ${id}. Check its fields. Add optional: true if ` +
    'it may match nothing: for example, if you assert that its count is 0, if it blocks a ' +
    'direction that stays silent, or if only other designs send such a message.';
  return [...groupBy(uses, ([frame]) => frame)]
    .filter(([, all]) => !all.some(([, hasMatched]) => hasMatched))
    .map(([frame]) => ({ frame, text }));
}

function findUnpickedOptions(id: string, results: readonly ScenarioResult[]): Complaint[] {
  const uses = results.flatMap(({ options = {} }) => Object.entries(options));
  return [...groupBy(uses, ([frame]) => frame)].flatMap(([frame, all]) => {
    const count = Math.max(...all.map(([, marks]) => marks.length));
    const numbers = Array.from({ length: count }, (_, i) => i + 1);
    const unpicked = numbers.filter((number) => !all.some(([, marks]) => marks[number - 1]));
    if (unpicked.length === 0) return [];
    const text =
      `no seed of ${id} reaches option ${unpicked.join(', ')} of the ${count} in this ` +
      `story.vary. Give the scenario more seeds (at least ${count}), and leave variesSetup on.`;
    return { frame, text };
  });
}

/** A result, with the code of the program that ran. */
type ProgramResult = ScenarioResult & { readonly code: string };

/**
 * Runs correct programs' tasks, and remembers what they reached. A name is real, and a filter or
 * an option is in use, if any run of the scenario shows it.
 */
export class RunWatcher implements TaskRunner {
  readonly jobs: number;
  readonly #folder: string;
  readonly #workers: TaskRunner;
  readonly #results: ProgramResult[] = [];

  /** @param folder the suite's folder. Filters and options in other code are ignored. */
  constructor(folder: string, workers: TaskRunner) {
    this.jobs = workers.jobs;
    this.#folder = folder;
    this.#workers = workers;
  }

  readonly run: TaskRunner['run'] = async (program, task) => {
    // Run the first seed twice to catch uses of Math.random, which would make grades flaky.
    const rerun = task.type === 'run' && task.seeds[0]?.number === 1 && { rerunRate: 1 };
    const watched = { ...task, ...rerun, watchesSuite: true };
    const outcome = await this.#workers.run<typeof task>(program, watched);
    if (outcome.kind === 'result' && task.type === 'run')
      this.#results.push({ ...(outcome.result as ScenarioResult), code: program.code });
    return outcome;
  };

  /** Describes a scenario's unknown nodes, idle filters and unreached options. */
  listMistakes(id: string): string[] {
    const results = this.#results.filter(({ scenario }) => scenario === id);
    // A failure ends the run and skips the later seeds, so at least one program must have passed.
    const isComplete = [...groupBy(results, ({ code }) => code).values()].some((ofProgram) =>
      ofProgram.every(({ passed, ran }) => passed === ran),
    );
    const complaints = isComplete
      ? [...findIdleFilters(id, results), ...findUnpickedOptions(id, results)]
      : [];
    const located = complaints.flatMap(({ frame, text }) => {
      const source = findSourceLine(frame, this.#folder);
      return source ? `${formatPlace(this.#folder, source.file, source.line)}: ${text}` : [];
    });
    return [...findUnknownNodes(id, results), ...new Set(located.toSorted())];
  }

  /** Describes the rules that are limited to a method which no scenario has called. */
  listUncalledMethods(rules: readonly Rule[]): string[] {
    const called = listNames(this.#results, 'methods');
    return rules.flatMap(({ id, methods = [] }) => {
      const unknown = [methods].flat().filter((method) => !called.includes(method));
      if (unknown.length === 0) return [];
      return (
        `story/index.ts: the rule ${id} has ${formatNames(unknown)} in methods, but no scenario ` +
        `calls that. The scenarios call: ${formatNames(called)}.`
      );
    });
  }
}
