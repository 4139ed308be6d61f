/** Configures the crash test for the key-value store. */
import type { NodeId, Plain } from '#harness';
import type { CrashTest } from '../../kit/cluster-lab.ts';
import type { NodeOptions } from './story/boot.ts';
import { StoreClient } from './story/crash-test-client.ts';

const SERVERS: readonly NodeId[] = ['n1', 'n2', 'n3'];
const CLIENT: NodeId = 'c1';
/** Few enough clerks that the servers can keep a session for each. */
const CLERKS = 16;
const KEYS = ['a', 'b', 'c', 'd', 'e'];

const server: NodeOptions = { servers: SERVERS };
const client: NodeOptions = { servers: SERVERS, clerks: CLERKS };

export const crashTest: CrashTest = {
  roles: new Map([
    ...SERVERS.map((node): [NodeId, Plain] => [node, server as Plain]),
    [CLIENT, client as Plain],
  ]),
  servers: SERVERS,
  workers: CLERKS,
  createClient: (cluster) => new StoreClient(cluster, CLIENT, KEYS),
};
