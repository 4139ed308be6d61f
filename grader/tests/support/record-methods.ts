import { World, type BootNode } from '#harness';
import { addProbes } from '../../engine/host/probes/add-probes.ts';
import { codeProbes, listenToProbes } from '../../engine/host/probes/code-probes.ts';
import { TurnRecorder } from '../../engine/host/probes/turn-recorder.ts';

const ignore = (): void => {};
const watchdog = { runBegins: ignore, nameNode: ignore, enterNode: ignore, leaveNode: ignore };

/**
 * Records concurrent calls to a node's methods. `lines` is the methods' source code, which can
 * await a promise named `sleep`.
 */
export async function recordMethods(lines: readonly string[], methods: readonly string[]) {
  const { code, functions, sites } = addProbes(lines.join('\n'), {
    mappings: lines.map((_, line) => [[0, 0, line, 0]]),
    files: [{ file: 'own.ts', lines }],
  });
  // oxlint-disable-next-line no-implied-eval, no-new-func -- runs the code under test
  const start = new Function('require', 'sleep', `${code}\nreturn { ${methods.join()} };`);
  const boot: BootNode = (env) => start(() => ({ codeProbes }), env.sleep(5));
  const loops = sites.map((site) => site.loops ?? []);
  const recorder = new TurnRecorder({ maxTurns: 100, keyEvents: [], loops });
  const options = { watchdog: recorder.extend(watchdog), observers: [recorder.observe] };
  const world = new World({ seed: '', ...options });
  listenToProbes(recorder);
  await world.run(async () => {
    world.addNode('n1', boot);
    world.startNode('n1');
    await Promise.all(methods.map((method) => world.invoke('n1', method, [])));
  });
  listenToProbes(undefined);
  const { turns, waits } = recorder.finish({});
  return { functions, sites, turns, waits };
}
