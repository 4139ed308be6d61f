import { createHash } from 'node:crypto';
import type { Task } from '../../engine/protocol/messages.ts';

const hashText = (text: string): string => createHash('sha256').update(text).digest('hex');

export type HostParts = {
  /** Identifies the code that is in no scenario's file. */
  readonly sharedId: string;
  /** Identifies the code of the scenario that a task runs, if any. */
  readonly identifyScenario: (task: Task) => string;
};

/**
 * Splits a host's bundle into each scenario's code and the code that they all share. esbuild puts a
 * comment with the path above each module, and only the bundle's entry may import a scenario.
 */
export function splitHost(bundle: string): HostParts {
  let shared = '';
  const scenarios = new Map<string, string>();
  for (const code of bundle.split(/^(?=\/\/ \S+$)/m)) {
    const id = /^\/\/ grader\/labs\/[^/]+\/scenarios\/(.+)\.ts\n/.exec(code)?.[1];
    if (id === undefined) shared += code;
    else scenarios.set(id, hashText((scenarios.get(id) ?? '') + code));
  }
  return {
    sharedId: hashText(shared),
    identifyScenario(task) {
      // Some tasks contain another one, so the ID can be at any depth.
      const json = JSON.stringify(task);
      return [...scenarios].flatMap(([id, hash]) => (json.includes(`"${id}"`) ? hash : [])).join();
    },
  };
}
