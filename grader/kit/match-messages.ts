/** A message filter whose `where` predicate receives the parsed message. */
import type { DatagramFilter, NodeId, Plain } from '#harness';

export type MessageFilter<Said> = Omit<DatagramFilter, 'kind' | 'method' | 'where'> & {
  readonly where?: (said: Said, from: NodeId, to: NodeId) => boolean;
};

/** Builds a filter for one RPC method. `read` parses each message before `where` tests it. */
export function matchMessages<Said>(
  type: { readonly kind: 'rpc' | 'rpc-reply'; readonly method: string },
  read: (message: Plain) => Said | undefined,
  { where, ...rest }: MessageFilter<Said>,
): DatagramFilter {
  if (!where) return { ...rest, ...type };
  return {
    ...rest,
    ...type,
    where: (message, from, to) => {
      const said = read(message);
      return said !== undefined && where(said, from, to);
    },
  };
}
