import type { TimelineLabels } from '#harness';
import { describeAnyMessage } from '../../../kit/any-messages.ts';
import { guardLabels } from '../../../kit/guard-labels.ts';
import { describeAnswer, describeCall } from '../rules/calls.ts';

/** Messages and saves are shown as plain data, because students choose their own formats. */
export const labels: TimelineLabels = guardLabels({
  foldsRepeats: true,
  describe: describeAnyMessage,
  describeCall,
  describeAnswer,
  describeProbe: () => undefined,
});
