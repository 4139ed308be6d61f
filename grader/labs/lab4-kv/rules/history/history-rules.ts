/**
 * After each successful call, checks that the history of its key is still linearizable. The more
 * specific rules, such as `keeps-writes`, only describe a violation that this check has already
 * found, so they can't reject a correct program.
 */
import type { Key } from '../../../../../labs/lab4-kv/types.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import { formatOperation } from '../../story/labels.ts';
import { explainViolation, HISTORY_RULES } from './explain-violation.ts';
import { KeyHistory } from './key-history.ts';
import { answeredProof, identifyOperation, type StoreCall } from '../facts/store-calls.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { ReplyEvent, RunWatcher } from '../facts/run-facts.ts';

type Context = RuleContext<typeof HISTORY_RULES>;

export const historyRules = { rules: HISTORY_RULES, watch };

function watch({ report, undecidedKeys }: Context): RunWatcher {
  const histories = new Map<Key, KeyHistory>();
  const expiries: ReplyEvent[] = [];
  return {
    onReplyDelivered(event) {
      if (event.reply.status === 'session-expired') expiries.push(event);
    },
    onCall(call) {
      if (call.isSessionRead) return;
      const { key } = call.operation;
      const history = histories.get(key) ?? new KeyHistory();
      history.calls.push(call);
      histories.set(key, history);
    },
    /**
     * A rejected request stays in the history with an unknown outcome: the network may have
     * duplicated it, and a server may have executed the duplicate.
     */
    onCallEnded(call) {
      if (call.status !== 'ok' || call.isSessionRead) return;
      const history = histories.get(call.operation.key);
      const violation = history?.findViolation(call);
      if (violation || history?.isExplained) undecidedKeys?.delete(call.operation.key);
      else undecidedKeys?.add(call.operation.key);
      if (!history || !violation) return;
      const core = violation.core.flatMap((i) => history.calls[i] ?? []);
      const explanation = explainViolation(call, history.calls, core, violation.reason);
      const { rule, text, calls } = explanation;
      const repeated = rule === 'exactly-once' ? calls : [];
      const proofs = [...calls.map(answeredProof), ...repeated.flatMap(proveExpiry(expiries))];
      report(
        rule,
        call.client,
        text,
        proofs.toSorted((a, b) => a.at - b.at),
      );
    },
  };
}

/**
 * If a call got a `session-expired` reply, cites that reply as a likely cause of the violation. A
 * clerk that retries in a new session can execute its write twice.
 */
const proveExpiry =
  (expiries: readonly ReplyEvent[]) =>
  (call: StoreCall): Evidence[] => {
    const expiry = expiries.find(
      ({ request, at }) =>
        request.client === call.client &&
        request.at >= call.at &&
        at <= (call.endedAt ?? Infinity) &&
        identifyOperation(request.operation) === identifyOperation(call.operation),
    );
    if (!expiry) return [];
    const text = `receives session-expired for ${formatOperation(call.operation)}`;
    return [cite(expiry.event, text)];
  };
