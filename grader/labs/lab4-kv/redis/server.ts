/** A local TCP server for Redis clients. */
import net from 'node:net';
import { Connection } from './connection.ts';
import { CommandReader, encodeReply, RedisError, type Command, type Reply } from './protocol.ts';

/** Accept local connections only. */
const HOST = '127.0.0.1';
/** A client that doesn't read its replies is disconnected once this many bytes are buffered. */
const MAX_WAITING = 1_000_000;

export type RedisHost = {
  /** Runs the task that serves one client. An exception from the task is a bug. */
  readonly spawn: (name: string, task: () => Promise<void>) => void;
  /** Performs an externally visible action, such as sending a reply. */
  readonly effect: (act: () => void) => void;
  /** Executes a command. Throws a RedisError to send an error reply. */
  readonly answer: (command: Command) => Promise<Reply>;
  readonly onListening: (port: number) => void;
};

/** Yields a client's commands until it disconnects or sends malformed input. */
async function* readCommands(socket: net.Socket): AsyncGenerator<Command | RedisError> {
  const reader = new CommandReader();
  try {
    // Keep the socket open, because there may still be replies to send.
    for await (const chunk of socket.iterator({ destroyOnReturn: false }))
      yield* reader.read(chunk as Buffer);
  } catch (error) {
    // An HTTP request gets no reply. Any other error means that the connection is gone.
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

/** Listens on `port`, or on any free port if that one is taken. */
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
