import type { GossipStory } from '#kit/lab6';
import type { Start } from '../../../../../labs/lab6-gossip/types.ts';
import { solutionEntry } from '../../../../course/paths.ts';
import { findLab, loadProgram } from '../../../../labs/run-scenario.ts';
import { testErasure, type ErasableProgram } from './shared-tests.ts';

const lab = findLab('lab6');
const solution = await loadProgram(solutionEntry(lab), lab);
const startSolution = solution(undefined as never).start as Start;

function create(): ErasableProgram<GossipStory> {
  const tables: Map<string, unknown>[] = [];
  const start: Start = (env, config) => {
    const replica = startSolution(env, config);
    tables.push(Reflect.get(replica, 'copy').live);
    return replica;
  };
  return { program: () => ({ start }), erase: () => tables.forEach((table) => table.clear()) };
}

await testErasure('lab6', { rules: ['keeps-writes', 'counts-once', 'spreads'], create });
