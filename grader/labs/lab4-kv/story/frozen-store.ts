/** The pure functions of a program, without a network. Each state that they get is frozen. */
import type { Plain } from '#harness';
import type { Parts } from '../../../../labs/lab4-kv/node.ts';
import type { ClientRequestArgs, Operation } from '../../../../labs/lab4-kv/types.ts';

/** What the engines of JavaScript say if code writes to a frozen value. */
const FROZEN_ERROR = /read.only|not extensible|Cannot (?:delete|add|remove)|non-configurable/i;

function freezeAll(value: Plain, seen = new Set<unknown>()): Plain {
  if (typeof value !== 'object' || value === null || seen.has(value)) return value;
  seen.add(value);
  for (const part of Object.values(value)) freezeAll(part, seen);
  return Object.freeze(value);
}

function callWithFrozen<T>(name: string, state: Plain, call: (state: Plain) => T): T {
  try {
    return call(freezeAll(state));
  } catch (error) {
    if (error instanceof TypeError && FROZEN_ERROR.test(error.message))
      error.message += `. ${name} must not change the state that it gets: return a changed copy`;
    throw error;
  }
}

/** A snapshot may still need an old state, and in Lab 5 all new shards share `kv.empty`. */
export function startFrozenStore({ store, kv }: Pick<Parts, 'store' | 'kv'>) {
  let [data, state] = [store.empty, kv.empty];
  return {
    execute(operation: Operation): Plain {
      const executed = callWithFrozen('execute', data, (old) => store.execute(old, operation));
      data = executed.state;
      return executed.answer;
    },
    answerRequest(request: ClientRequestArgs): void {
      ({ state } = callWithFrozen('answerRequest', state, (old) => kv.answerRequest(old, request)));
    },
    openSession(clientId: string): void {
      state = callWithFrozen('openSession', state, (old) => kv.openSession(old, clientId));
    },
  };
}
