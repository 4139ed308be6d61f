import net from 'node:net';
import type { NodeId } from '#harness';
import type { Addresses } from '../../labs/harness/real/index.ts';

const HOST = '127.0.0.1';

/**
 * The start of our port range, which is below the OS's ephemeral ports. If a node listened on an
 * ephemeral port, the OS could give that port to an outgoing connection while the node is down. A
 * peer that is dialing the node could even connect to itself.
 */
const FIRST_PORT = 15_000;
const LAST_PORT = 32_000;

const pickRandomPort = (): number =>
  FIRST_PORT + Math.floor(Math.random() * (LAST_PORT - FIRST_PORT));

const listen = (port: number): Promise<net.Server | undefined> =>
  new Promise((resolve) => {
    const server = net.createServer();
    server.once('error', () => resolve(undefined));
    server.listen({ host: HOST, port }, () => resolve(server));
  });

async function holdFreePort(): Promise<{ readonly port: number; readonly server: net.Server }> {
  for (;;) {
    const port = pickRandomPort();
    const server = await listen(port);
    if (server) return { port, server };
  }
}

/** Picks a loopback address with a currently unused port for each node. */
export async function findFreeAddresses(nodes: readonly NodeId[]): Promise<Addresses> {
  // Keep every port bound until all are chosen, so that no two nodes get the same one.
  const held = await Promise.all(nodes.map(holdFreePort));
  const close = ({ server }: { readonly server: net.Server }): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
    });
  await Promise.all(held.map(close));
  return Object.fromEntries(
    nodes.map((node, i) => [node, { host: HOST, port: held[i]?.port ?? 0 }]),
  );
}
