import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import type { Operation, Value } from '../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { createServerOf } from '../../../../solutions/lab4-kv/server.ts';
import { createKv, KvSessions, type KvData } from '../../../../solutions/lab4-kv/sessions.ts';

export const declaration = defineMutant({
  mistake: "A server answers a write with the key's new value instead of its previous value.",
  killers: ['4a-first-writes'],
  rule: 'exactly-once',
});

class Mutant extends KvSessions {
  override answerRequest(state: KvData, request: { operation: Operation }) {
    const answered = super.answerRequest(state, request);
    const { key } = request.operation;
    const answer: Value = kv.read(answered.state, key);
    return answered.reply.status === 'ok'
      ? { ...answered, reply: { status: 'ok', answer } as const }
      : answered;
  }
}

const kv = createKv(new Mutant());

export const start = startWith({
  ...parts,
  kv,
  createServer: createServerOf({ ...parts, kv }),
});
