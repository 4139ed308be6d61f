/** A message filter whose `where` predicate receives the parsed message. */
import type { DatagramFilter, NodeId, Plain } from '#harness';

export type MessageFilter<Parsed> = Omit<DatagramFilter, 'kind' | 'method' | 'where'> & {
  readonly where?: (parsed: Parsed, from: NodeId, to: NodeId) => boolean;
};

/** Builds a filter for one RPC method. `read` parses each message before `where` tests it. */
export function matchMessages<Parsed>(
  type: { readonly kind: 'rpc' | 'rpc-reply'; readonly method: string },
  read: (message: Plain) => Parsed | undefined,
  { where, ...rest }: MessageFilter<Parsed>,
): DatagramFilter {
  if (!where) return { ...rest, ...type };
  return {
    ...rest,
    ...type,
    where: (message, from, to) => {
      const parsed = read(message);
      return parsed !== undefined && where(parsed, from, to);
    },
  };
}
