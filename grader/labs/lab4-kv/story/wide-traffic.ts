/** Client traffic that covers the contract's edge cases: unusual keys, values and deadlines. */
import type { Dice, Millis, NodeId } from '#harness';
import type { Key, Operation, Value } from '../../../../labs/lab4-kv/types.ts';
import {
  drawDuration,
  drawKeys,
  drawText,
  seedNumber,
  splitTexts,
} from '../../../kit/wide/index.ts';
import type { KvStory, StoryCall } from './kv-story.ts';
import { valueAfter } from './wire.ts';

const MAX_KEY_LENGTH = 64;
const MAX_VALUE_LENGTH = 256;

const isAscii = (text: string): boolean => /^[\t\n -~]*$/.test(text);

/** Whether types.ts allows a string as a key. Doesn't check the maximum length. */
const isKey = (text: string): boolean => text !== '' && text !== '__proto__' && isAscii(text);

export const drawStoreKeys = (dice: Dice, count: number): readonly Key[] =>
  drawKeys(dice, count, { maxLength: MAX_KEY_LENGTH, isAllowed: isKey });

/** Returns pairs of puts that collide if a program joins each key and value into one string. */
export const createSplitPuts = (letters?: string): Operation[] =>
  splitTexts(letters)
    .flat()
    .map(([key, value]) => ({ op: 'put', key, value }));

/** Returns appends that grow a value to the maximum length that types.ts allows. */
export const createLongestValue = (story: KvStory, key: Key): Operation[] =>
  Array.from({ length: 4 }, () => ({
    op: 'append',
    key,
    value: story.nextValue().padStart(250, '.'),
  }));

/**
 * Returns an append, put, get, cas or delete on 'x'; consecutive seeds cover all five. The cas
 * expects `current`.
 */
export const pickOperation = (story: KvStory, current: Value, offset = 0): Operation =>
  varyOperation(story, 'x', current, offset);

/** Like `pickOperation`, for any key. */
export function varyOperation(story: KvStory, key: Key, current: Value, offset = 0): Operation {
  const value = story.nextValue();
  const operations: readonly Operation[] = [
    { op: 'put', key, value: null },
    { op: 'append', key, value },
    { op: 'put', key, value },
    { op: 'get', key },
    { op: 'cas', key, expected: current, value },
  ];
  return operations[(seedNumber(story) + offset) % operations.length] as Operation;
}

/** Generates random operations on a set of keys. Most values are unique, to expose lost writes. */
export class OperationDice {
  readonly #story: KvStory;
  readonly #keys: readonly Key[];
  readonly #maxLength: number;
  /** Each key's last known value. A `cas` that expects it is likely to succeed. */
  readonly #known = new Map<Key, Value>();

  constructor(story: KvStory, keys: readonly Key[], maxLength = MAX_VALUE_LENGTH) {
    this.#story = story;
    this.#keys = keys;
    this.#maxLength = maxLength;
  }

  /** Returns a string that no other operation writes. */
  drawOwnText(maxLength = this.#maxLength): string {
    const { dice } = this.#story;
    const text = this.#story.nextValue();
    if (dice.chance(0.8)) return text;
    if (dice.chance(0.15)) return text.padStart(maxLength, '.');
    return (drawText(dice, { isAllowed: isAscii }) + text).slice(-maxLength);
  }

  /** Returns null, or a string that careless code might mistake for a missing value or a number. */
  drawAwkwardValue(): Value {
    const { dice } = this.#story;
    if (dice.chance(0.5)) return dice.chance(0.5) ? null : '';
    return drawText(dice, { maxLength: this.#maxLength, isAllowed: isAscii });
  }

  drawWrite(key: Key = this.#story.dice.pick(this.#keys)): Operation {
    const { dice } = this.#story;
    const choice = dice.uniform();
    if (choice < 0.45) return { op: 'append', key, value: this.drawOwnText(20) };
    if (choice < 0.48) return { op: 'append', key, value: '' };
    const value = dice.chance(0.35) ? this.drawAwkwardValue() : this.drawOwnText();
    if (choice < 0.75) return { op: 'put', key, value };
    const expected = dice.chance(0.85) ? (this.#known.get(key) ?? null) : this.drawAwkwardValue();
    return { op: 'cas', key, expected, value };
  }

  draw(reads = 0.25): Operation {
    const { dice } = this.#story;
    return dice.chance(reads) ? { op: 'get', key: dice.pick(this.#keys) } : this.drawWrite();
  }

  noteOutcome(operation: Operation, outcome?: { status: string; answer?: Value }): void {
    if (outcome?.status === 'ok')
      this.#known.set(operation.key, valueAfter(outcome.answer ?? null, operation));
  }
}

export type WideTraffic = {
  readonly operations: OperationDice;
  /** Defaults to all clients. */
  readonly clients?: readonly NodeId[];
  /** How many clerks each client uses concurrently. */
  readonly clerks?: number;
  /** The mean delay between a clerk's calls. */
  readonly gap: Millis;
  readonly until: Millis;
  /** The deadline for most calls. A few get a shorter one at random. */
  readonly within: Millis;
  /** The fraction of calls that are reads. */
  readonly reads?: number;
  /** Step D3: the fraction of reads that are session reads. */
  readonly sessionReads?: number;
};

/** Returns the result of `ask`, or undefined if the node is down or crashes first. */
export async function unlessCrashed<T>(
  story: KvStory,
  node: NodeId,
  ask: () => Promise<T>,
): Promise<T | undefined> {
  if (!story.isUp(node)) return undefined;
  return Promise.race([ask(), story.nextCrashOf(node)]);
}

/**
 * Has clients make random calls until `traffic.until`, continuing after restarts. Resolves when all
 * calls have ended.
 */
export async function runWideClerks(story: KvStory, traffic: WideTraffic): Promise<void> {
  const { dice } = story;
  const { operations, clerks = 1, gap, until, within, reads, sessionReads = 0 } = traffic;
  story.trafficEndsAt = Math.max(story.trafficEndsAt, until + 2 * gap);
  const work = async (client: NodeId, clerk: number): Promise<void> => {
    while (story.now() < until) {
      await story.sleep(dice.between(0, 2 * gap));
      const operation = operations.draw(reads);
      const options: StoryCall = {
        clerk,
        within: dice.chance(0.03) ? drawDuration(dice, 1, within) : within,
        ...(operation.op === 'get' && dice.chance(sessionReads) && { read: 'session' }),
      };
      const call = () => story.call(client, operation, options);
      operations.noteOutcome(operation, await unlessCrashed(story, client, call));
    }
  };
  await Promise.all(
    (traffic.clients ?? story.clientIds).flatMap((client) =>
      Array.from({ length: clerks }, (_, clerk) => work(client, clerk)),
    ),
  );
}

/** Enough clerks to exceed a server's session limit. */
export const CROWD = 42;

/** Has many of a client's clerks read a key at once, to evict other clients' sessions. */
export async function sendCrowd(
  story: KvStory,
  client: NodeId,
  { clerks = CROWD, ...options }: StoryCall & { readonly clerks?: number } = {},
): Promise<void> {
  await Promise.all(
    Array.from({ length: clerks }, (_, clerk) => story.get(client, { ...options, clerk })),
  );
}
