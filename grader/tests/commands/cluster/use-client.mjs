// Usage: node use-client.mjs redis|ioredis PORT
// Runs commands with a client's default settings and prints the replies. The client packages are
// resolved from the working directory.
import { createRequire } from 'node:module';
import path from 'node:path';

const requireHere = createRequire(path.resolve('package.json'));
const Redis = requireHere('ioredis');
const { createClient } = requireHere('redis');

const [name, port] = process.argv.slice(2);
const client =
  name === 'redis'
    ? await createClient({ url: `redis://127.0.0.1:${port}` }).connect()
    : new Redis(Number(port), '127.0.0.1');
/** Calls a method in either client's capitalization: `incrBy` in redis, `incrby` in ioredis. */
const call = (method, ...args) =>
  (client[method] ?? client[method.toLowerCase()]).call(client, ...args);
const [text, count, none, batch] = ['text', 'count', 'none', 'batch'].map(
  (key) => `${name}:${key}`,
);

const replies = [
  await call('ping'),
  await call('get', none),
  await call('set', text, 'a b'),
  await call('setNX', text, 'other'),
  await call('append', text, '\r\n'),
  await call('strLen', text),
  await call('incr', text).catch((error) => error.message),
  await Promise.all([call('incr', count), call('incrBy', count, 10), call('decr', count)]),
  await call('mGet', [text, none, count]),
  await call('exists', [text, none]),
  await call('del', [text, none]),
];
const transaction = client.multi().set(batch, '1').exec();
const isRefused = await transaction.then(
  () => false,
  () => true,
);
console.log(JSON.stringify({ replies, isRefused, written: await call('get', batch) }));
await client.quit();
