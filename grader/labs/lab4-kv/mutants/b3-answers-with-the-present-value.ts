import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { createServerOf } from '../../../../solutions/lab4-kv/server.ts';
import {
  createKv,
  KvSessions,
  type KvData,
  type SessionRecord,
} from '../../../../solutions/lab4-kv/sessions.ts';

export const declaration = defineMutant({
  mistake: "A server answers a duplicate with the key's current value.",
  killers: ['4b-lock'],
  rule: 'repeats-first-answer',
});

class Mutant extends KvSessions {
  override answerRequest(state: KvData, request: ClientRequestArgs) {
    this.key = request.operation.key;
    return super.answerRequest(state, request);
  }
  key = '';
  protected override replyToDuplicate(_: SessionRecord, state: KvData): ClientRequestReply {
    return { status: 'ok', answer: kv.read(state, this.key) };
  }
}

const kv = createKv(new Mutant());

export const start = startWith({
  ...parts,
  kv,
  createServer: createServerOf({ ...parts, kv }),
});
