/**
 * Checks that `peek` agrees with what clients read. `replicas-agree` alone would miss a `peek` that
 * returns the same wrong value on every server.
 */
import type { Millis, NodeId } from '#harness';
import type { Index } from '#lab3';
import type { Key } from '../../../../../labs/lab4-kv/types.ts';
import { cite } from '../../../../kit/values.ts';
import { formatKey, formatValue } from '../../story/labels.ts';
import type { RunFacts, RunWatcher } from '../facts/run-facts.ts';
import { answeredProof, type StoreCall } from '../facts/store-calls.ts';
import type { RuleContext } from '../rule-texts.ts';

const RULES = ['peek-is-current'] as const;

type Read = {
  readonly call: StoreCall;
  /** The highest index that any server had applied when the read returned. */
  readonly index: Index;
  readonly wrongServers: Set<NodeId>;
};

export const peekRule = { rules: RULES, watch };

function watch({ report }: RuleContext<typeof RULES>, facts: RunFacts): RunWatcher {
  const writtenAt = new Map<Key, Millis>();
  const lastReads = new Map<Key, Read>();
  return {
    onFirstApplied({ operations, at }) {
      for (const { op, key } of operations) if (op !== 'get') writtenAt.set(key, at);
    },
    onCallEnded(call) {
      const { op, key } = call.operation;
      if (op === 'get' && call.status === 'ok' && !call.isSessionRead)
        lastReads.set(key, { call, index: facts.lastApplied, wrongServers: new Set() });
    },
    onPeek({ server, applied, key, value, event }) {
      const read = lastReads.get(key);
      if (!read || applied < read.index || (writtenAt.get(key) ?? -1) >= read.call.at) return;
      const { call, wrongServers } = read;
      if (value === call.answer || wrongServers.add(server).size < facts.servers.length) return;
      const text =
        `A read of key ${formatKey(key)} found ${formatValue(call.answer ?? null)}, but peek ` +
        `returns ${formatValue(value)} on ${server}, which has applied the same writes.`;
      report('peek-is-current', server, text, [
        answeredProof(call),
        cite(event, `holds ${formatValue(value)}`),
      ]);
    },
  };
}
