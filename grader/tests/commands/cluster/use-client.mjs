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

/** Runs a block that has watched a key. `meanwhile` may write the key. */
async function runWatched(meanwhile) {
  await client.watch(count);
  await meanwhile();
  // If the key has changed, redis throws a WatchError, and ioredis returns null.
  const block = client.multi().incr(count).get(batch);
  return block.exec().catch((error) => error.constructor.name);
}

async function useTransactions() {
  const [ann, eve] = [`ann:${name}`, `eve:${name}`];
  return [
    await client.multi().set(batch, '1').exec(),
    await call('mSet', { [ann]: '100', [eve]: '100' }),
    await client.multi().decr(ann).incr(eve).get(ann).exec(),
    await runWatched(() => call('get', count)),
    await runWatched(() => call('set', count, '5')),
  ];
}

const transactions = await useTransactions().catch((error) => error.message);
console.log(JSON.stringify({ replies, transactions, written: await call('get', batch) }));
await client.quit();
