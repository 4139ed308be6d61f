/** Serves clients of Redis on a port of this machine. */
import net from 'node:net';
import { Connection } from './connection.ts';
import { CommandReader, encodeReply, RedisError, type Command, type Reply } from './protocol.ts';

/** Nobody but this machine can ask. */
const HOST = '127.0.0.1';
/** A client that sends, and reads no replies, is let go when so many characters wait for it. */
const MAX_WAITING = 1_000_000;

export type RedisHost = {
  /** Runs what belongs to one client. If it throws something, that is a bug. */
  readonly spawn: (name: string, task: () => Promise<void>) => void;
  /** Does something that others can see. */
  readonly effect: (act: () => void) => void;
  /** Throws a RedisError if the client has to be told of one. */
  readonly answer: (command: Command) => Promise<Reply>;
  readonly onListening: (port: number) => void;
};

/** Its commands one after the other, until the client goes, or sends what is none. */
async function* readCommands(socket: net.Socket): AsyncGenerator<Command | RedisError> {
  const reader = new CommandReader();
  try {
    // The socket stays open: there may be replies to send yet.
    for await (const chunk of socket.iterator({ destroyOnReturn: false }))
      yield* reader.read(chunk as Buffer);
  } catch (error) {
    // A browser gets no reply. All other errors are of the connection, which has ended.
    if (error instanceof RedisError) yield error;
  }
}

async function serveClient(socket: net.Socket, host: RedisHost): Promise<void> {
  const connection = new Connection(host.answer);
  for await (const command of readCommands(socket)) {
    const isEnd = command instanceof RedisError || command[0]?.toUpperCase() === 'QUIT';
    const reply =
      command instanceof RedisError
        ? encodeReply({ error: command.message })
        : await connection.run(command);
    host.effect(() => socket.write(reply, 'latin1'));
    if (isEnd || socket.destroyed) break;
    if (socket.writableLength > MAX_WAITING) return void socket.destroy();
  }
  host.effect(() => socket.destroySoon());
}

/** Takes the port that is asked for; or, if another program has it, any that is free. */
export function serveRedis(port: number, host: RedisHost): void {
  const options = { allowHalfOpen: true, noDelay: true };
  const server = net.createServer(options, (socket) => {
    socket.on('error', () => socket.destroy());
    host.spawn('serve a Redis client', () => serveClient(socket, host));
  });
  server.once('error', () => server.listen(0, HOST));
  server.on('listening', () => host.onListening((server.address() as net.AddressInfo).port));
  server.listen(port, HOST);
}
