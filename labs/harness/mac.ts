import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** How many keys to cache. Preparing a key (its *schedule*) is half the cost of a short MAC. */
const MAX_KEYS = 64;
/** How many MACs to cache per key. A receiver recomputes the MAC that its sender just computed. */
const MAX_CODES = 16;

/** The cache entry for one key: its HMAC key schedule and its most recent MACs. */
type KeyCache = {
  readonly schedule: ReturnType<typeof hmac.create>;
  readonly codes: Map<string, string>;
};
const keyCaches = new Map<string, KeyCache>();

/** Adds a value to a bounded cache, clearing the cache first if it is full. */
function addToCache<T>(values: Map<string, T>, key: string, value: T, capacity: number): T {
  if (values.size >= capacity) values.clear();
  values.set(key, value);
  return value;
}

function findKey(key: string): KeyCache {
  const cached = keyCaches.get(key);
  if (cached) return cached;
  const schedule = hmac.create(sha256, utf8ToBytes(key));
  return addToCache(keyCaches, key, { schedule, codes: new Map() }, MAX_KEYS);
}

/**
 * Computes a message authentication code: HMAC-SHA-256 (RFC 2104), as 64 hex digits. Without the
 * key, an attacker can neither compute a valid code nor find a different string that matches one.
 */
export function mac(key: string, text: string): string {
  const { schedule, codes } = findKey(key);
  const cached = codes.get(text);
  if (cached !== undefined) return cached;
  const code = bytesToHex(schedule.clone().update(utf8ToBytes(text)).digest());
  return addToCache(codes, text, code, MAX_CODES);
}
