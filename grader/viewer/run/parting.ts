import { isFields, shorten, type Plain, type TraceEvent } from '#harness';

/** Collects the fields that express a decision: booleans such as `voteGranted`, and `status`. */
function collectDecisions(value: Plain | undefined): string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, field]: [string, Plain]) =>
    typeof field === 'boolean' || key === 'status'
      ? [`${key} ${shorten(field)}`]
      : collectDecisions(field),
  );
}

/**
 * Summarizes an event without the details of its data format, because two correct programs can
 * behave the same way while saving and sending different fields.
 */
function outlineEvent(event: TraceEvent): string {
  const { type } = event;
  const node = 'node' in event ? event.node : '';
  switch (event.type) {
    case 'send':
    case 'deliver': {
      const { kind = null, method = null } = (event.message ?? {}) as {
        readonly [field: string]: Plain;
      };
      const to = event.type === 'send' ? event.to : event.from;
      return [type, node, to, shorten([kind, method]), ...collectDecisions(event.message)].join(
        ' ',
      );
    }
    case 'return':
      return [type, node, event.value === null, ...collectDecisions(event.value)].join(' ');
    case 'probe':
      return [type, node, event.name].join(' ');
    default:
      return [type, node].join(' ');
  }
}

/** Names the request that an event sends, as in "c1 sends RegisterClient". */
export function describeRequest(event: TraceEvent | undefined): string | undefined {
  if (event?.type !== 'send' || !isFields(event.message)) return undefined;
  const { kind, method } = event.message;
  const isRequest = typeof method === 'string' && (kind === 'rpc' || kind === 'request');
  return isRequest ? `${event.node} sends ${shorten(method)}` : undefined;
}

/** Printed output doesn't affect a run, so it is ignored. */
const isCompared = ({ type }: TraceEvent): boolean => type !== 'say';

/**
 * Finds the first event at which two runs differ, and returns its index in each run. Returns
 * undefined if the runs match.
 */
export function findParting(
  one: readonly TraceEvent[],
  other: readonly TraceEvent[],
): readonly [number, number] | undefined {
  let [i, j] = [0, 0];
  for (;;) {
    while (one[i] && !isCompared(one[i] as TraceEvent)) i++;
    while (other[j] && !isCompared(other[j] as TraceEvent)) j++;
    const [a, b] = [one[i], other[j]];
    if (!a && !b) return undefined;
    if (!a || !b || outlineEvent(a) !== outlineEvent(b)) return [i, j];
    i++;
    j++;
  }
}
