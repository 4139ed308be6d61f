/** The formats of call IDs and acknowledgments. */
import type { Plain } from '#harness';
import type { CallId } from '../../../../../labs/lab1-rpc/types.ts';

/** A parsed call ID: the client's ID and a per-client sequence number. */
export type CallName = { readonly client: string; readonly number: number };

export const idOf = ({ client, number }: CallName): CallId => `${number}@${client}`;

export function nameOf(id: CallId): CallName {
  const at = id.indexOf('@');
  return { client: id.slice(at + 1), number: Number(id.slice(0, at)) };
}

/** Tells the server that the client is done with a call, so it can stop resending the reply. */
export const acknowledgement = (id: CallId): Plain => ({ acknowledged: id });

export function acknowledged(note: Plain): CallId | undefined {
  const { acknowledged: id } = (note ?? {}) as { readonly acknowledged?: unknown };
  return typeof id === 'string' ? id : undefined;
}
