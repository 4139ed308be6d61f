/** Distinguishes forged messages from ones that an attacker only relayed or replayed. */
import { pack, type Plain } from '#harness';
import { isFields, type Fields } from '../../../kit/values.ts';

const KNOWN_FIELDS: ReadonlySet<string> = new Set([
  'kind',
  'id',
  'method',
  'args',
  'result',
  'extra',
]);

/**
 * Whether the sender ever sent exactly this message to this receiver. One added field is ignored if
 * it's in a place where the receiver wouldn't read it.
 * @param hashes the hashes of all messages from the sender to this receiver
 */
export function wasSent(message: Fields, hashes: ReadonlySet<number>): boolean {
  const sent = (one: Plain): boolean => hashes.has(pack(one, 'message').hash);
  if (sent(message)) return true;
  const { extra } = message;
  const added = Object.keys(message).filter((key) => key === 'extra' || !KNOWN_FIELDS.has(key));
  if (added.some((key) => sent(omitField(message, key)))) return true;
  return (
    isFields(extra) &&
    Object.keys(extra).some((key) => sent({ ...message, extra: omitField(extra, key) }))
  );
}

function omitField(fields: Fields, key: string): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([one]) => one !== key));
}
