import net from 'node:net';
import { UsageError } from '../../util/usage-error.ts';

/** Node's default inspector port, which debuggers check automatically. */
export const DEBUG_PORT = 9229;

const HOST = '127.0.0.1';
const DEBUG_ADDRESS = `${HOST}:${DEBUG_PORT}`;

/** Instructions for attaching a debugger. */
export const ATTACH_HELP = [
  `Waiting for a debugger at ${DEBUG_ADDRESS}. In VS Code, start "Attach to a replay"; in Chrome,`,
  'open chrome://inspect. The run is paused on its first line: set breakpoints, then continue.',
  `In a terminal, "node inspect ${DEBUG_ADDRESS}" stops at any debugger; statement in your code.`,
  "Virtual time doesn't advance while the run is paused.",
  '',
];

/**
 * Checks that the debugger's port is free. Node itself would only print a warning and continue.
 * @throws UsageError
 */
export function assertPortFree(port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const server = net.createServer();
    server.once('error', ({ code, message }: NodeJS.ErrnoException) => {
      const why =
        code === 'EADDRINUSE'
          ? 'is in use: stop the other replay first'
          : `cannot be opened: ${message}`;
      reject(new UsageError(`Port ${port} ${why}.`));
    });
    server.listen(port, HOST, () => server.close(() => resolve()));
  });
}
