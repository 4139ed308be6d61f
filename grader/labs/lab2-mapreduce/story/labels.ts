import {
  canonical,
  defaultMessageName,
  describeMessage,
  shorten,
  type NameMessage,
  type Plain,
  type TimelineLabels,
} from '#harness';
import { guardLabels } from '../../../kit/guard-labels.ts';
import type { FileProtocol, OutputChange } from './file-store.ts';

type Call = {
  readonly kind: string;
  readonly method: string;
  readonly call: number;
  readonly args: Plain;
};
type Reply = { readonly kind: string; readonly call: number; readonly reply: Plain };

const parseCall = (message: Plain): Call | undefined =>
  (message as Partial<Call> | null)?.kind === 'rpc' ? (message as Call) : undefined;

type FileArgs = { readonly [M in keyof FileProtocol]: Parameters<FileProtocol[M]>[0] };

/** Labels a request to the file store. Returns undefined for the student's own RPCs. */
function describeFileCall({ method, args }: Call): string | undefined {
  switch (method as keyof FileProtocol) {
    case 'ReadFile':
      return `read ${(args as FileArgs['ReadFile']).name}`;
    case 'WriteFile': {
      const { name, at, text, isLast } = args as FileArgs['WriteFile'];
      return `write ${name}, ${isLast ? 'second' : 'first'} half (${at}–${at + text.length})`;
    }
    case 'RenameFile': {
      const { from, to } = args as FileArgs['RenameFile'];
      return `rename ${from} to ${to}`;
    }
    default:
      return undefined;
  }
}

function describe(message: Plain): string {
  const call = parseCall(message);
  return (call && describeFileCall(call)) ?? describeMessage(message);
}

/** Returns a label such as `starts mapping file-2` or `reduces constructor (3 values)`. */
function describeProbe(name: string, data: Plain): string | undefined {
  const { input, key, count } = data as { input?: string; key?: string; count?: number };
  switch (name) {
    case 'map':
      return `starts mapping ${input}`;
    case 'mapped':
      return `finishes mapping ${input}`;
    case 'reduced':
      return `reduces ${shorten(key ?? '')} (${count} value${count === 1 ? '' : 's'})`;
    case 'output': {
      const { name: file, writers, how, by } = data as OutputChange;
      const what = how === 'rename' ? 'is renamed into place' : 'is written';
      return `${file} ${what} by ${by}${writers.length > 0 ? ', but is incomplete' : ''}`;
    }
    default:
      return undefined;
  }
}

export const labels: TimelineLabels = guardLabels({
  describe,
  describeCall: () => 'is the job done?',
  describeAnswer: () => 'yes',
  describeProbe,
});

/** Longer arguments are left out of message names, because they rarely match between runs. */
const MAX_NAMED_ARGS = 40;

/** Names a request and its reply by content, as in `Map {"map":3}`, instead of by call number. */
export function createMessageNamer(): NameMessage {
  const calls = new Map<number, string>();
  return (message, from, to) => {
    const call = parseCall(message);
    if (call) {
      const args = describeFileCall(call) === undefined ? canonical(call.args) : '';
      const about = describeFileCall(call) ?? (args.length <= MAX_NAMED_ARGS ? args : '');
      const name = `${call.method} ${about}`;
      calls.set(call.call, name);
      return name;
    }
    const asked = calls.get((message as Partial<Reply> | null)?.call ?? -1);
    return asked === undefined ? defaultMessageName(message, from, to) : `reply ${asked}`;
  };
}
