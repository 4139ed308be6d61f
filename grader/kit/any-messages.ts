/** Formats messages for labs in which students design their own protocol. */
import { isFields, shorten, type Plain } from '#harness';

/** Detects a small version vector (up to five numbers), which is printed in full. */
const isVector = (value: Plain): value is readonly number[] =>
  Array.isArray(value) && value.length <= 5 && value.every((item) => typeof item === 'number');

/** Like `shorten`, but prints version vectors in full, and the first object of a list. */
export function formatData(value: Plain, depth = 2): string {
  if (isVector(value)) return `[${value.join(', ')}]`;
  // Most messages are lists of writes, so print the first write as an example.
  if (Array.isArray(value) && isFields(value[0]) && depth > 0) {
    const rest = value.length > 1 ? `, and ${value.length - 1} more` : '';
    return `[${formatData(value[0], 1)}${rest}]`;
  }
  if (!isFields(value) || depth === 0) return shorten(value, depth);
  const fields = Object.entries(value).map(
    ([key, item]) => `${key}: ${formatData(item, depth - 1)}`,
  );
  return `{${fields.join(', ')}}`;
}

export function describeAnyMessage(message: Plain): string {
  if (!isFields(message) || typeof message['kind'] !== 'string') return formatData(message);
  const { kind, ...rest } = message;
  const { method, args = null, reply = null } = rest;
  if (kind === 'rpc') return `${method as string} ${formatData(args)}`;
  if (kind === 'rpc-reply')
    return `${method as string} reply ${rest['isVoid'] ? 'undefined' : formatData(reply)}`;
  return `${kind as string} ${formatData(rest)}`;
}
