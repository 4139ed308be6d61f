/** Sends seeded random commands and blocks on two connections, to compare a store with Redis. */
import { once } from 'node:events';
import net from 'node:net';
import * as fc from 'fast-check';

/** Two of the keys share a shard. */
const key = fc.constantFrom('ann', 'amy', 'bob', 'eve');
const keys = fc.array(key, { minLength: 1, maxLength: 3 }).map((all) => all.join(' '));
const value = fc.constantFrom('0', '7', '-1', 'x', '""', 'a@b+c.1', '9223372036854775807');
const join = (...words: (string | fc.Arbitrary<string>)[]): fc.Arbitrary<string> =>
  fc
    .tuple(...words.map((word) => (typeof word === 'string' ? fc.constant(word) : word)))
    .map((all) => all.join(' '));

const wellFormed = fc.oneof(
  join(fc.constantFrom('GET', 'INCR', 'DECR', 'STRLEN'), key),
  join(fc.constantFrom('SET', 'SETNX', 'APPEND', 'INCRBY', 'DECRBY', 'MSET'), key, value),
  join(fc.constantFrom('MGET', 'DEL', 'EXISTS'), keys),
  join('SET', key, value, 'NX'),
  join('mset', key, value, key, value),
);
const unusual = fc.oneof(
  fc.constantFrom('PING', 'ECHO hi', 'UNWATCH', 'WATCH ann', 'MULTI', 'DISCARD', 'EXEC', 'NOPE'),
  fc.constantFrom('GET', 'MSET ann', 'MSET ann 1 bob', 'WATCH'),
  join(fc.constantFrom('MULTI', 'EXEC', 'DISCARD', 'UNWATCH'), 'x'),
);
const command = fc.oneof({ arbitrary: wellFormed, weight: 9 }, { arbitrary: unusual, weight: 1 });
const commands = (maxLength: number) => fc.array(command, { maxLength });

/** A connection's number, and the commands that it sends at once. */
type Turn = readonly [connection: number, lines: readonly string[]];

/** One connection runs a block, while the other acts after its WATCH and before its EXEC. */
const round = fc
  .record({
    own: fc.nat(1),
    watch: fc.array(join('WATCH', keys), { maxLength: 2 }),
    early: commands(2),
    block: commands(5),
    late: fc.oneof(
      commands(1),
      commands(3).map((lines) => ['MULTI', ...lines, 'EXEC']),
    ),
    end: fc.constantFrom('EXEC', 'EXEC', 'EXEC', 'exec', 'DISCARD'),
  })
  .map(({ own, watch, early, block, late, end }): Turn[] => [
    [own, watch],
    [1 - own, early],
    [own, ['MULTI', ...block]],
    [1 - own, late],
    [own, [end]],
  ]);

/** Returns how many characters the first reply takes, or Infinity if it is incomplete. */
function measureReply(text: string): number {
  const head = text.indexOf('\r\n') + 2;
  if (head < 2) return Infinity;
  const count = Number(text.slice(1, head));
  let end = text[0] === '$' && count >= 0 ? head + count + 2 : head;
  const items = { '*': count, '%': 2 * count }[text[0]] ?? 0;
  for (let i = 0; i < items; i++) end += measureReply(text.slice(end));
  return end <= text.length ? end : Infinity;
}

/** Returns a function that sends a command, and resolves to the exact text of its reply. */
function connect(socket: net.Socket): (line: string) => Promise<string> {
  let received = '';
  socket.on('data', (chunk: Buffer) => void (received += chunk.toString('latin1')));
  return async (line) => {
    socket.write(`${line}\r\n`);
    while (measureReply(received) === Infinity) await once(socket, 'data');
    const reply = received;
    received = '';
    return reply;
  };
}

/**
 * Returns a line for each command and its reply. Errors are cut down to their codes. The second
 * connection uses RESP 3.
 */
export async function sendRandomBlocks(port: number, rounds: number): Promise<string[]> {
  const sockets = [0, 1].map(() => net.connect({ port, host: '127.0.0.1', noDelay: true }));
  const connections = sockets.map(connect);
  const transcript: string[] = [];
  await connections[1]('HELLO 3');
  const turns = (await fc.sample(round, { seed: 1, numRuns: rounds })).flat();
  for (const [connection, lines] of turns)
    for (const line of lines) {
      const reply = (await connections[connection](line)).replaceAll(/^(-[A-Z]+) .*/gm, '$1');
      transcript.push(`${connection} ${line}: ${reply.replaceAll('\r\n', ' ').trim()}`);
    }
  for (const socket of sockets) socket.destroy();
  return transcript;
}
