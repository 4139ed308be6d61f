import { shorten, type TimelineLabels, type NodeId, type Plain } from '#harness';
import type { Application } from '../../../../labs/lab1-rpc/node.ts';
import type { Message } from '../../../../labs/lab1-rpc/types.ts';
import { guardLabels } from '../../../kit/guard-labels.ts';
import { formatName } from './format-name.ts';

const round = (ms: number): number => Number(ms.toFixed(3));

/** Abbreviates a long ID to its first and last five characters. */
const shortId = (id: string): string => (id.length > 12 ? `${id.slice(0, 5)}…${id.slice(-5)}` : id);

/** Shortens a value for a label. Omits whole fields, since a truncated one could mislead. */
function formatShortened(value: Plain, most = 48): string {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    const text = shorten(value);
    return text.length > most ? `${text.slice(0, most - 1)}…` : text;
  }
  const fields = Object.entries(value as { readonly [key: string]: Plain }).map(
    ([key, field]) => `${key}: ${typeof field === 'string' ? shortId(field) : shorten(field, 0)}`,
  );
  let room = most;
  const shown = fields.filter((field, i) => (room -= field.length + 2) >= 0 || i === 0);
  return `{${[...shown, ...(shown.length < fields.length ? ['…'] : [])].join(', ')}}`;
}

/** Labels include the `extra` field, because it often explains a failure. */
const formatExtra = (extra: Plain | undefined): string =>
  extra === undefined ? '' : ` ${formatShortened(extra)}`;

/** Returns a short label for a message, such as `request deposit m1 [r1]`. */
function describe(message: Plain): string {
  const one = message as Message;
  switch ((one as { kind?: unknown } | null)?.kind) {
    case 'request': {
      const { id, method, args, extra } = one as Message & { kind: 'request' };
      const { memo } = (args ?? {}) as { memo?: unknown };
      const about = typeof memo === 'string' ? `${method} ${memo}` : method;
      return `request ${about} [${shortId(String(id))}]${formatExtra(extra)}`;
    }
    case 'reply': {
      const { id, result, extra } = one as Message & { kind: 'reply' };
      const said = result?.status === 'ok' ? formatShortened(result.value) : String(result?.status);
      return `reply ${said} [${shortId(String(id))}]${formatExtra(extra)}`;
    }
    case 'note':
      return `note ${formatShortened((one as { extra?: Plain }).extra ?? null)}`;
    default:
      return formatShortened(message);
  }
}

const formatArgument = (value: Plain): string =>
  typeof value === 'string' && value.length < 12 ? formatName(value) : shorten(value);

/** Formats a bank call: `deposit m1 alice 10`, `transfer m2 alice → bob 5`. */
function showCall(to: NodeId, method: string, args: object): string {
  const values = Object.entries(args).map(([key, value]: [string, Plain]) =>
    key === 'to' ? `→ ${formatArgument(value)}` : formatArgument(value),
  );
  return `${[method, ...values].join(' ')}${to === 'bank' ? '' : `, at ${to}`}`;
}

type Arguments = {
  readonly [M in keyof Application]: Parameters<Application[M]>;
};

/** Formats an application's call: `deposit m1 alice 10, within 500 ms`, `intend i1: …`. */
function describeCall(name: string, args: readonly Plain[]): string {
  switch (name as keyof Application) {
    case 'call': {
      const [client, to, method, values, options] = args as unknown as Arguments['call'];
      const within = options?.within === undefined ? '' : `, within ${round(options.within)} ms`;
      return `${showCall(to, method, values)}${within}${client === 0 ? '' : `, client ${client}`}`;
    }
    case 'intend': {
      const [intent, to, method, values] = args as unknown as Arguments['intend'];
      return `intend ${formatName(intent)}: ${showCall(to, method, values)}`;
    }
    case 'outcome':
      return `outcome of ${formatName(String(args[0]))}?`;
    case 'forget':
      return `forget ${formatName(String(args[0]))}`;
    // Demo programs (plays) can define other methods.
    default:
      return `${name}(${args.map((arg) => shorten(arg)).join(', ')})`;
  }
}

/** Formats a call's result, such as `ok {receipt: 1, balance: 10}`, `unknown` or `refused`. */
function describeAnswer(name: string, value: Plain): string {
  if (name === 'intend' || name === 'forget') return 'done';
  const { status, value: returned } = (value ?? {}) as { status?: unknown; value?: Plain };
  if (status === 'ok') return `ok ${shorten(returned ?? null)}`;
  return typeof status === 'string' ? status : shorten(value);
}

function describeRefusal(reply: Plain): string | undefined {
  const { result } = reply as Message & { kind: 'reply' };
  return result.status === 'refused' ? result.reason : undefined;
}

export const labels: TimelineLabels = guardLabels({
  describe,
  describeRefusal,
  describeCall,
  describeAnswer,
});
