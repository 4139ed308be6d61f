/** Step A1: checks a standalone store against a plain map. */
import type { EventOf, NodeId, Plain } from '#harness';
import type { Operation, Value } from '../../../../../labs/lab4-kv/types.ts';
import type { Monitor, MonitorFactory } from '../../../../kit/monitor.ts';
import { cite, toText } from '../../../../kit/values.ts';
import { formatOperation, formatValue } from '../../story/labels.ts';
import { valueAfter } from '../../story/wire.ts';
import type { RuleContext } from '../rule-texts.ts';

const RULES = ['tells-what-was-there'] as const;

/** What a store should hold, and the last operation on each key. */
type Model = {
  readonly data: Map<string, Value>;
  readonly last: Map<string, { readonly event: EventOf<'return'>; readonly operation: Operation }>;
};

export const storeMonitor: MonitorFactory = {
  rules: RULES,
  create({ report }: RuleContext<typeof RULES>): Monitor {
    const models = new Map<NodeId, Model>();
    const open = new Map<number, Operation>();
    return {
      observe(event) {
        // The store is empty after each restart.
        if (event.type === 'start') models.set(event.node, { data: new Map(), last: new Map() });
        if (event.type === 'invoke' && event.method === 'execute')
          open.set(event.call, event.args[0] as Operation);
        if (event.type !== 'return') return;
        const operation = open.get(event.call);
        const model = models.get(event.node);
        if (operation && model) checkAnswer(report, model, operation, event);
      },
    };
  },
};

function checkAnswer(
  report: RuleContext<typeof RULES>['report'],
  { data, last }: Model,
  operation: Operation,
  event: EventOf<'return'>,
): void {
  const { node, value } = event;
  const { key } = operation;
  const before = data.get(key) ?? null;
  const earlier = last.get(key);
  data.set(key, valueAfter(before, operation));
  last.set(key, { event, operation });
  if (value === before) return;
  const text =
    `${formatOperation(operation)} returned ${formatAnswer(value)}, but key ${key} should ` +
    `have held ${formatValue(before)} before the operation.`;
  report('tells-what-was-there', node, text, [
    ...(earlier ? [cite(earlier.event, `executes ${formatOperation(earlier.operation)}`)] : []),
    cite(event, `executes ${formatOperation(operation)} and returns ${formatAnswer(value)}`),
  ]);
}

/** The student's store may return a value of any type. */
const formatAnswer = (value: Plain): string =>
  typeof value === 'string' || value === null ? formatValue(value) : toText(value);
