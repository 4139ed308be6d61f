import { Buffer } from 'node:buffer';
import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { refuse } from './life.ts';

type Data = string | Uint8Array;
type Hash = {
  update(data: Data, encoding?: BufferEncoding): Hash;
  digest(encoding?: BufferEncoding): Data;
};

const HASHES = new Map(Object.entries({ md5, sha1, sha256, sha512 }));
const toBytes = (data: Data, encoding?: BufferEncoding): Uint8Array =>
  typeof data === 'string' ? Buffer.from(data, encoding) : data;

/** Implements Node's `createHash`, or `createHmac` if `key` is given. */
export function createHash(name: string, key?: Data): Hash {
  const algorithm = HASHES.get(name.toLowerCase().replace('-', '')) ?? refuse(`the hash ${name}`)();
  const state = key === undefined ? algorithm.create() : hmac.create(algorithm, toBytes(key));
  const hash: Hash = {
    update: (data, encoding) => (state.update(toBytes(data, encoding)), hash),
    digest: (encoding) =>
      encoding ? Buffer.from(state.digest()).toString(encoding) : Buffer.from(state.digest()),
  };
  return hash;
}
