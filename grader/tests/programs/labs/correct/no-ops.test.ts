import { expect, test } from 'vitest';
import type { Plain } from '#harness';
import type { CreateRaft, RaftEnv, StateMachine } from '../../../../../labs/lab3-raft/types.ts';
import { startWith, type Parts } from '../../../../../labs/lab4-kv/node.ts';

// These tests call none of the student's functions.
const start = startWith(new Proxy({} as Parts, { get: () => () => {} }));

/**
 * Runs Lab 4's provided code on a fake Raft. Entries commit immediately, but the test decides when
 * they are applied.
 */
function openLog() {
  const [log, seen]: [Plain[], Plain[]] = [[], []];
  let machine: StateMachine;
  const createRaft: CreateRaft = (_env, _servers, above) => {
    machine = above;
    return {
      propose: (command) => ({ index: log.push(command), term: 1 }),
      status: () => ({ term: 1, isLeader: true }),
      snapshot() {},
      readIndex: async () => log.length,
    };
  };
  const service: StateMachine = { apply: (...entry) => void seen.push(entry), restore() {} };
  const load = () => ({ lastIncludedIndex: 0, entries: log.map((command) => ({ command })) });
  const env = { disk: { load } } as unknown as RaftEnv;
  const raft = start.watchRaft(createRaft, {})(env, [], service, {});
  const applyAll = (): void => log.forEach((command, i) => machine.apply(i + 1, command));
  return { raft, log, seen, applyAll };
}

test("a service sees its own null command, but not Raft's no-op", () => {
  const { raft, log, seen, applyAll } = openLog();
  log.push(null);
  raft.propose(null);
  applyAll();
  expect(seen).toEqual([[2, null]]);
});

test('a read index covers all commands but no final no-op, even if applied late', async () => {
  const { raft, log, applyAll } = openLog();
  log.push('a', 'b', null, null);
  setTimeout(applyAll);
  expect(await raft.readIndex?.()).toBe(2);
});

test('waiting for a command to be applied is left to the service', async () => {
  const { raft, log } = openLog();
  log.push(null, 'a');
  expect(await raft.readIndex?.()).toBe(2);
});
