import { defaultMessageName, type NameMessage, type NodeId, type Plain } from '#harness';

/** The fields that identify a message. A malformed message may have none of them. */
type MessageFields = {
  readonly kind?: string;
  readonly id?: string;
  readonly args?: { readonly memo?: string };
};

/** Returns a function that finds a message's memo. It matches replies to earlier requests by ID. */
export function createCallNamer(): (
  message: Plain,
  from: NodeId,
  to: NodeId,
) => string | undefined {
  const named = new Map<string, string>();
  return (message, from, to) => {
    const { kind, id, args } = (message ?? {}) as MessageFields;
    if (kind !== 'request') return named.get(`${to} ${from} ${id}`);
    if (args?.memo) named.set(`${from} ${to} ${id}`, args.memo);
    return args?.memo;
  };
}

/** Names messages by memo, as in `request m7`, so that names don't depend on request IDs. */
export function createMessageNamer(): NameMessage {
  const memoOf = createCallNamer();
  return (message, from, to) => {
    const memo = memoOf(message, from, to);
    return memo === undefined
      ? defaultMessageName(message, from, to)
      : `${(message as MessageFields).kind ?? ''} ${memo}`;
  };
}
