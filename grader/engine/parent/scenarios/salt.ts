/** Derives seeds from an instructor's secret salt, so that each seed can be published. */
import { hmac } from '@noble/hashes/hmac.js';
import { scrypt } from '@noble/hashes/scrypt.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { createSeed } from '../../protocol/seeds.ts';

/** Anyone who has seen a run can test guesses of the salt, so each guess must be expensive. */
const SCRYPT_COST = { N: 2 ** 15, r: 8, p: 1, dkLen: 32 };
const KEY_BYTES = 8;

const secrets = new Map<string, Uint8Array>();

/**
 * Derives a per-seed key from the salt. The key is safe to publish, since it doesn't reveal the
 * salt or any other key. Never put the salt itself in a seed: the simulator's hash is invertible.
 */
export function deriveSeedKey(salt: string, scenario: string, number: number): string {
  const secret = secrets.get(salt) ?? scrypt(salt, 'partial-failure/seeds', SCRYPT_COST);
  secrets.set(salt, secret);
  const hash = hmac(sha256, secret, utf8ToBytes(createSeed(scenario, number)));
  // The `k` prefix keeps PowerShell from reading the key as a number.
  return `k${bytesToHex(hash.subarray(0, KEY_BYTES))}`;
}

/** Selects seeds other than the default ones. */
export type SeedSource = {
  /** A secret from which each seed gets a different key. */
  readonly salt?: string | undefined;
  /** A key to use directly for every seed. Releases up to 1.4.0 used the salt this way. */
  readonly seedKey?: string | undefined;
};

export const deriveSeed = (
  scenario: string,
  number: number,
  { salt, seedKey }: SeedSource,
): string => createSeed(scenario, number, salt ? deriveSeedKey(salt, scenario, number) : seedKey);
