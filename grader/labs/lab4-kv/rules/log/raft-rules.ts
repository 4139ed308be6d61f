/**
 * The safety rules of Lab 3, watched while Lab 4 runs: is the mistake in the store, or in the Raft
 * below it? They see the cluster as Lab 3 does: no clients, and none of their messages.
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

/** Rules of form, and those that only Lab 3's own stories can promise. */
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

/** The probe that each result of `toCall` stands for. Proofs must cite the original. */
const originals = new WeakMap<object, TraceEvent>();

function citeOriginal(row: Evidence): Evidence {
  const event = typeof row.event === 'object' && originals.get(row.event);
  return event ? { ...row, event } : row;
}

/** What a server's given code says of a proposal, as Lab 3's rules know it from their stories. */
function toCall(event: TraceEvent & { readonly type: 'probe' }): TraceEvent | undefined {
  const { node, life, at, name, data } = event;
  if (name !== 'proposing' && name !== 'proposed') return undefined;
  const { command, where = null, n } = data as { command: Plain; where?: Plain; n: number };
  // No other proposal of this run has this number, and no call of a story is below 0.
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
 * Lab 3's rules under other names. The form of Raft's data is Lab 3's business, unless it is so
 * wrong that these rules cannot read it.
 */
function watchRaft(context: MonitorContext): Monitor {
  let reportForm: (() => void) | undefined;
  const report: ReportViolation = (rule, node, text, rows) => {
    const events = rows.map(citeOriginal);
    // Servers of this lab may have messages of their own.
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
