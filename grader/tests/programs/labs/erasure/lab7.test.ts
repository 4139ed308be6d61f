import type { ProjectStory } from '#kit/lab7';
import type { Start } from '../../../../../labs/lab7-project/types.ts';
import { solutionEntry } from '../../../../course/paths.ts';
import { findLab, loadProgram } from '../../../../labs/run-scenario.ts';
import { testErasure, type ErasableProgram } from './shared-tests.ts';

const lab = findLab('lab7');
const solution = await loadProgram(solutionEntry(lab), lab);
const startSolution = solution(undefined as never).start as Start;

/** After the erasure, every call goes to a fresh key, so the servers still work but are empty. */
function create(): ErasableProgram<ProjectStory> {
  let prefix = '';
  const start: Start = (env, config) => {
    const server = startSolution(env, config);
    for (const name of ['get', 'put', 'cas', 'propose'].filter((one) => one in server)) {
      const method = Reflect.get(server, name) as (...args: unknown[]) => unknown;
      Reflect.set(server, name, (key: string, ...args: unknown[]) =>
        method.call(server, prefix + key, ...args),
      );
    }
    return server;
  };
  return { program: () => ({ start }), erase: () => void (prefix = 'erased ') };
}

await testErasure('lab7', { rules: ['linearizable', 'agreement'], create });
