/** Applies Lab 4's rules about a call's deadline and outcome to transactions. */
import type { Plain, TraceEvent } from '#harness';
import { clerkRules, createKvMonitor } from '#kit/lab4';
import type { MonitorFactory } from '../../../../kit/monitor.ts';
import { Obstacles } from './obstacles.ts';
import type { RuleId } from '../rule-texts.ts';

const RULES = ['tx/ends-by-deadline', 'tx/honest-outcome'] as const satisfies readonly RuleId[];

const callMonitor = createKvMonitor([clerkRules]);

export const deadlineMonitor: MonitorFactory = {
  rules: RULES,
  create(context) {
    const obstacles = new Obstacles();
    const monitor = callMonitor.create({
      ...context,
      report: (rule, node, text, evidence) =>
        context.report(`tx/${rule}`, node, `A transaction that begins with ${text}`, [
          ...evidence.slice(0, 1),
          ...obstacles.findAborts(node, evidence[0]?.at ?? 0),
          ...evidence.slice(1),
        ]),
    });
    return {
      observe(event) {
        obstacles.observe(event);
        monitor.observe(toCall(event));
      },
    };
  },
};

/**
 * Rewrites events for Lab 4's monitor. A transaction becomes an ordinary call containing just its
 * first operation. Real calls are renamed so that the monitor ignores them.
 */
function toCall(event: TraceEvent): TraceEvent {
  if (event.type !== 'invoke') return event;
  if (event.method === 'call') return { ...event, method: 'single call' };
  if (event.method !== 'transact') return event;
  const [clerk = 0, operations, options = {}] = event.args;
  const [first = null] = operations as readonly Plain[];
  return { ...event, method: 'call', args: [clerk, first, options] };
}
