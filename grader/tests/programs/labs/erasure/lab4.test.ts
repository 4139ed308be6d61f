import { HISTORY_RULES, type KvStory } from '#kit/lab4';
import type { Start } from '../../../../../labs/lab4-kv/node.ts';
import type { Kv, KvState, Operation } from '../../../../../labs/lab4-kv/types.ts';
import { solutionEntry } from '../../../../course/paths.ts';
import type { NodeProgram } from '../../../../kit/lab-kit.ts';
import { findLab, loadProgram } from '../../../../labs/run-scenario.ts';
import { testErasure, type ErasableProgram } from './shared-tests.ts';

const lab = findLab('lab4');
const solution = await loadProgram(solutionEntry(lab), lab, 'D');

/**
 * Makes the server lose its data: once `isErased()` returns true, its state is treated as empty
 * until the next request produces a new state.
 */
function makeErasable(kv: Kv, isErased: () => boolean): void {
  const { answerRequest, read, empty } = kv;
  let isReplaced = false;
  const load = (state: KvState): KvState => (isErased() && !isReplaced ? empty : state);
  kv.read = (state, key) => read(load(state), key);
  kv.answerRequest = (state, request) => {
    const result = answerRequest(load(state), request);
    isReplaced = isErased();
    return result;
  };
}

function create(): ErasableProgram<KvStory> {
  let isErased = false;
  const program: NodeProgram = (life) => {
    const exported = solution(life);
    makeErasable((exported.start as Start).kv, () => isErased);
    return exported;
  };
  // Delay the erasure until the first read of a scenario key. By then, all servers are back up.
  const erase = (story: KvStory): void =>
    story.on('invoke', ({ method, args }) => {
      if (method !== 'ask') return;
      const { op, key } = args[1] as Operation;
      isErased ||= op === 'get' && key !== 'final';
    });
  return { program, erase };
}

await testErasure('lab4', { rules: HISTORY_RULES, ignoredRules: ['replicas-agree'], create });
