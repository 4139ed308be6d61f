/** Generates malformed messages, and stray messages from other programs on the same network. */
import { isFields, type Dice, type NodeId, type Plain } from '#harness';
import { drawValue, followRun } from '../../../kit/wide/index.ts';
import type { BankStory } from './bank-story.ts';
import { drawNames } from './wide-calls.ts';

/** Values that aren't valid Lab 1 messages. */
export const JUNK: readonly Plain[] = [
  null,
  7,
  '',
  [],
  {},
  { kind: 'reply' },
  { kind: 'reply', id: 7, result: { status: 'ok', value: null } },
  { kind: 'reply', id: 'x', result: null },
  { kind: 'request', id: 'x' },
  { kind: 'note' },
];

/** Messages that other programs on the same network might send. */
export const STRANGE: readonly Plain[] = [
  { kind: 'request', id: '?', method: 'closeAccount', args: null },
  { kind: 'request', id: '', method: '', args: {}, extra: null },
  // Looking up this ID in a plain object finds an inherited property.
  { kind: 'request', id: 'constructor', method: 'balance', args: { memo: '?', account: 'alice' } },
  { kind: 'note', extra: null },
  { kind: 'note', extra: ['?'] },
];

/** Sends all the `STRANGE` messages to the bank. */
export async function sendStrangeMessages(story: BankStory): Promise<void> {
  story.note('Another program sends messages to the bank.');
  for (const message of STRANGE) story.nemesis.forge('stranger', 'bank', message);
  await story.sleep(100);
}

/** Returns a random request or note from another program. Executing it changes nothing. */
export function drawStrangeMessage(dice: Dice): Plain {
  const extra = drawValue(dice);
  if (dice.chance(0.2)) return { kind: 'note', extra };
  const args = { memo: '?', account: 'alice' };
  return { kind: 'request', id: dice.pick(drawNames(dice, 3)), method: 'balance', args, extra };
}

/** Returns a value of a different type, to guarantee that the field is malformed. */
const changeType = (value: Plain): Plain => (typeof value === 'number' ? 'x' : 7);

function changeForm(extra: Plain, dice: Dice): Plain {
  if (!isFields(extra) || dice.chance(0.3)) return dice.chance(0.5) ? null : changeType(extra);
  // Skip null fields, because we can't tell what type they normally have.
  const [field] = dice.shuffled(Object.entries(extra).filter(([, value]) => value !== null));
  return field ? { ...extra, [field[0]]: changeType(field[1]) } : null;
}

/**
 * While faults are active, occasionally copies a request, corrupts the copy's `extra` field, and
 * delivers it ahead of the original.
 */
export function forgeStrangeExtras(story: BankStory, clients: readonly NodeId[]): void {
  const run = followRun(story);
  run.on('send', ({ forged, node, to, message }) => {
    if (forged || !clients.includes(node) || !isFields(message)) return;
    const { kind, extra = null } = message;
    if (kind !== 'request' || extra === null || !run.dice.chance(0.05)) return;
    story.nemesis.forge(node, to, { ...message, extra: changeForm(extra, run.dice) }, 0.1);
  });
}
