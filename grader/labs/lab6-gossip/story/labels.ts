import { isFields, shorten, type Plain, type TimelineLabels } from '#harness';
import type { Found } from '../../../../labs/lab6-gossip/types.ts';
import { describeAnyMessage, formatData } from '../../../kit/any-messages.ts';
import { guardLabels } from '../../../kit/guard-labels.ts';
import { PRE_READ, type CallArguments } from '../rules/calls.ts';
import { describeFound, describeRequest } from '../rules/describe.ts';

function describeAnswer(method: string, answer: Plain): string {
  if (!isFields(answer)) return shorten(answer);
  const { found, token = null } = answer;
  const result = method === 'read' ? describeFound(found as Found) : 'done';
  return token === null ? result : `${result}, token ${formatData(token)}`;
}

/** Messages and saves are shown as plain data, because students choose their own formats. */
export const labels: TimelineLabels = guardLabels({
  foldsRepeats: true,
  describe: describeAnyMessage,
  describeCall(_, args) {
    const [request, session] = args as unknown as CallArguments;
    return describeRequest(request, session);
  },
  describeAnswer,
  describeProbe: (name, data) =>
    name === PRE_READ ? `the grader reads first: ${describeAnswer('read', data)}` : undefined,
});

export { argumentsOf } from '../rules/calls.ts';
export { describeFound, quote } from '../rules/describe.ts';
