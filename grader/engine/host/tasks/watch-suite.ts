/** Observes a suite during its check, for example to find faults that are never injected. */
import {
  matchesTrigger,
  type DatagramFilter,
  type Fault,
  type FaultKind,
  type Intervention,
  type Trigger,
} from '#harness';
import type { Story } from '../../../kit/story.ts';
import type { ScenarioResult } from '../../protocol/messages.ts';
import type { TaskContext } from './task-context.ts';
import { NameRecorder, spyOn } from './name-recorder.ts';
import { takeSightings } from '../assertions/sightings.ts';
import { watchRun } from '../assertions/assertion-probes.ts';

/**
 * Returns the stack frame `depth` calls above the caller. A call in a scenario is identified by its
 * line, because its arguments can vary by seed.
 */
const findCaller = (depth: number): string =>
  new Error('caller').stack?.split('\n')[depth + 2] ?? '';

type Filters = Record<string, boolean>;

/** Records whether the filter of each call to `drop`, `hold` and so on ever matches. */
function watchInterventions({ nemesis }: Story, filters: Filters): void {
  for (const name of ['drop', 'hold', 'holdCopy', 'delay', 'tamper'] as const) {
    const create = nemesis[name].bind(nemesis) as (...args: unknown[]) => Intervention;
    nemesis[name] = (match: DatagramFilter, argument?: unknown): Intervention => {
      const caller = findCaller(1);
      const fault = create(match, argument);
      filters[caller] ||= match.optional === true;
      const intercepts = fault.intercepts.bind(fault);
      fault.intercepts = (datagram) => intercepts(datagram) && (filters[caller] = true);
      return fault;
    };
  }
}

/** Lists a fault's filters, each as the trigger that its first match would fire. */
const listFilters = (fault: FaultKind | Fault): Trigger[] => [
  ...(fault.kind === 'block' ? [{ event: 'send', match: fault.match, nth: 1 } as const] : []),
  ...('when' in fault && fault.when?.match ? [fault.when] : []),
];

/** Like `watchInterventions`, for the filters of `block` faults and of triggers. */
function watchFaults({ nemesis, world }: Story, filters: Filters): void {
  const watch = (caller: string, faults: readonly (FaultKind | Fault)[]): void => {
    for (const [index, trigger] of faults.flatMap(listFilters).entries()) {
      const key = `${caller} filter ${index}`;
      filters[key] ||= trigger.match?.optional === true;
      world.observe((event) => void (filters[key] ||= matchesTrigger(trigger, event)));
    }
  };
  spyOn(nemesis, 'beginFault', (fault) => watch(findCaller(2), [fault]));
  spyOn(nemesis, 'schedulePlan', (plan) => watch(findCaller(2), plan));
  spyOn(nemesis, 'beginFaultWhen', (when, fault, lasting) =>
    watch(findCaller(2), [{ ...fault, id: '', when, for: lasting }]),
  );
}

/** Records which options each call to `vary` picks. A repeated option counts each time. */
function watchOptions(story: Story, picked: Record<string, boolean[]>): void {
  const vary = story.vary.bind(story);
  story.vary = (aspect, options) => {
    const marks = (picked[findCaller(1)] ??= []);
    const choice = vary(aspect, options);
    for (const [index, option] of options.entries()) marks[index] ||= Object.is(option, choice);
    return choice;
  };
}

/**
 * Runs a task, and adds diagnostics to its result: which fault filters matched a message, which
 * options and names were used, and what the instrumented code recorded.
 */
export async function watchSuite(
  context: TaskContext,
  run: (context: TaskContext) => Promise<ScenarioResult>,
): Promise<ScenarioResult> {
  const filters: Filters = {};
  const options: Record<string, boolean[]> = {};
  const recorder = new NameRecorder();
  const createStory: TaskContext['kit']['createStory'] = (...args) => {
    const story = context.kit.createStory(...args);
    watchInterventions(story, filters);
    watchFaults(story, filters);
    watchOptions(story, options);
    recorder.watch(story);
    return story;
  };
  // Ignore clock and Math.random calls made at import time, which may be another scenario's.
  const earlier = takeSightings().filter(({ kind }) => kind !== 'unseeded-input');
  const scenarios = Object.fromEntries(
    Object.entries(context.scenarios).map(([id, scenario]) => [
      id,
      { ...scenario, run: (story: never) => watchRun(() => scenario.run(story)) },
    ]),
  );
  const result = await run({ ...context, scenarios, kit: { ...context.kit, createStory } });
  const sightings = [...earlier, ...takeSightings()];
  return { ...result, filters, options, names: recorder.names, sightings };
}
