/** Observes a suite during its check, for example to find faults that are never injected. */
import { matchesDatagram, type DatagramFilter, type Intervention } from '#harness';
import type { Story } from '../../../kit/story.ts';
import type { ScenarioResult } from '../../protocol/messages.ts';
import type { TaskContext } from './task-context.ts';
import { NameRecorder } from './name-recorder.ts';
import { takeSightings } from '../assertions/sightings.ts';
import { reportUnfinished, watchRun } from '../assertions/assertion-probes.ts';

/** A filter is identified by the line that creates it, because its fields can vary by seed. */
const findCaller = (): string => new Error('caller').stack?.split('\n')[3] ?? '';

/** Patches a scenario's fault injector (`nemesis`) to record whether each filter ever matches. */
function watchNemesis(story: Story, filters: Record<string, boolean>): void {
  const { nemesis } = story;
  for (const name of ['drop', 'hold', 'holdCopy', 'delay', 'tamper'] as const) {
    const create = nemesis[name].bind(nemesis) as (...args: unknown[]) => Intervention;
    nemesis[name] = (match: DatagramFilter, argument?: unknown): Intervention => {
      const [caller, fault] = [findCaller(), create(match, argument)];
      filters[caller] ??= false;
      const intercepts = fault.intercepts.bind(fault);
      fault.intercepts = (datagram) => intercepts(datagram) && (filters[caller] = true);
      return fault;
    };
  }
  const begin = nemesis.beginFault.bind(nemesis);
  nemesis.beginFault = (fault, duration) => {
    if (fault.kind !== 'block') return begin(fault, duration);
    const caller = findCaller();
    filters[caller] ??= false;
    story.on('send', ({ node, to, message }) => {
      filters[caller] ||= matchesDatagram(fault.match, node, to, message);
    });
    return begin(fault, duration);
  };
}

/**
 * Runs a task, and adds diagnostics to its result: which fault filters matched a message, which
 * names were used, and what the instrumented code recorded.
 */
export async function watchSuite(
  context: TaskContext,
  run: (context: TaskContext) => Promise<ScenarioResult>,
): Promise<ScenarioResult> {
  const filters: Record<string, boolean> = {};
  const recorder = new NameRecorder();
  const createStory: TaskContext['kit']['createStory'] = (...args) => {
    const story = context.kit.createStory(...args);
    watchNemesis(story, filters);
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
  reportUnfinished();
  return { ...result, filters, names: recorder.names, sightings: [...earlier, ...takeSightings()] };
}
