/**
 * Checks Lab 3's safety rules during Lab 4 runs, to tell bugs in the store from bugs in the
 * underlying Raft. Clients and their messages are filtered out, so the cluster looks as it does in
 * Lab 3.
 */
import type { NodeId, Plain, TraceEvent } from '#harness';
import { raftCoreRules } from '#kit/lab3';
import {
  isChecked,
  safetyRules,
  type Evidence,
  type Monitor,
  type MonitorContext,
  type MonitorFactory,
  type ReportViolation,
  type Rule,
} from '../../../../kit/monitor.ts';
import { isKvMessage, isRaftMessage } from '../../story/wire.ts';

/**
 * The Lab 3 rules to skip: two that Lab 4 also defines, and two that rely on Lab 3's scenario
 * setup.
 */
const NOT_WATCHED: ReadonlySet<string> = new Set([
  'wire-format',
  'no-throw',
  'grants-vote',
  'snapshot-content',
]);

const PREFIX = 'raft/';
const [raftMonitor] = raftCoreRules.monitors;

export const raftRuleTexts: readonly Rule[] = safetyRules(raftCoreRules)
  .filter(({ id, from }) => !NOT_WATCHED.has(id) && from < 'E')
  .map((rule) => ({ ...rule, id: PREFIX + rule.id, from: 'A2', lab: 'lab3' }));

/** Maps each synthetic event from `toCall` to the real probe event, for failure reports to cite. */
const originals = new WeakMap<object, TraceEvent>();

function citeOriginal(row: Evidence): Evidence {
  const event = typeof row.event === 'object' && originals.get(row.event);
  return event ? { ...row, event } : row;
}

/** Converts a proposal probe into the `propose` call or return that Lab 3's rules expect. */
function toCall(event: TraceEvent & { readonly type: 'probe' }): TraceEvent | undefined {
  const { node, life, at, name, data } = event;
  if (name !== 'proposing' && name !== 'proposed') return undefined;
  const { command, where = null, n } = data as { command: Plain; where?: Plain; n: number };
  // Unique per proposal, and negative so that it can't collide with a scenario's call numbers.
  const call = -(n * 1e8 + life * 1e4 + Number.parseInt(node.slice(1), 36));
  const made: TraceEvent =
    name === 'proposing'
      ? { at, type: 'invoke', node, life, call, method: 'propose', args: [command] }
      : { at, type: 'return', node, life, call, method: 'propose', value: where };
  originals.set(made, event);
  return made;
}

const isOwnMessage = ({ event }: Evidence): boolean =>
  typeof event === 'object' && event.type === 'send' && !isRaftMessage(event.message);

/**
 * Runs Lab 3's monitor, prefixing its rule IDs with `raft/`. Malformed Raft data is left for Lab 3
 * to report, unless it makes the monitor throw.
 */
function watchRaft(context: MonitorContext): Monitor {
  let reportForm: (() => void) | undefined;
  const report: ReportViolation = (rule, node, text, rows) => {
    const events = rows.map(citeOriginal);
    // Lab 4's servers may also send messages that aren't part of Raft.
    if (rule === 'wire-format' && !events.some(isOwnMessage))
      reportForm = () =>
        context.report(rule, node, `${text} This data comes from your Lab 3 code.`, events);
    context.report(PREFIX + rule, node, text, events);
  };
  const ignores = (rule: string): boolean => !isChecked(context, PREFIX + rule);
  const inner = raftMonitor?.create({ ...context, report: Object.assign(report, { ignores }) });
  return {
    observe(event) {
      try {
        inner?.observe(event);
      } catch (error) {
        reportForm?.();
        throw error;
      }
    },
  };
}

export const raftRulesMonitor: MonitorFactory = {
  rules: raftRuleTexts.map(({ id }) => id),
  create(context) {
    const inner = watchRaft(context);
    const clients = new Set<NodeId>();
    return {
      observe(event) {
        switch (event.type) {
          case 'invoke':
          case 'return':
            return;
          case 'send':
          case 'deliver':
            if (!clients.has(event.node) && !isKvMessage(event.message)) inner.observe(event);
            return;
          case 'probe':
            if (event.name === 'clerks') clients.add(event.node);
            if (!clients.has(event.node)) inner.observe(toCall(event) ?? event);
            return;
          default:
            if (!('node' in event && clients.has(event.node))) inner.observe(event);
        }
      },
    };
  },
};
