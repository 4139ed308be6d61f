import type { RpcMessage, TraceEvent } from '#harness';
import type { LabKit } from '../../kit/lab-kit.ts';
import { isFields } from '../../kit/values.ts';

/** Returns an error message if the scenario forged an RPC message that lacks a required field. */
export function findForgeProblem(event: TraceEvent, kit: LabKit): string | undefined {
  if (event.type !== 'send' || !event.forged || kit.allowsMalformedMessages) return undefined;
  const { message, node, to } = event;
  if (!isFields(message) || (message['kind'] !== 'rpc' && message['kind'] !== 'rpc-reply'))
    return undefined;
  const fields = ['method', 'call', message['kind'] === 'rpc' ? 'args' : 'reply'];
  const missing =
    fields.find((field) => message[field] === undefined)?.replace(/.+/, 'the field "$&"') ??
    kit.findMissingField?.(message as RpcMessage, node);
  return missing && `the message forged from ${node} to ${to} is malformed: it needs ${missing}.`;
}
