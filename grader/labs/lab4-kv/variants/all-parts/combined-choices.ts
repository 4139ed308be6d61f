/**
 * Makes as many of the allowed choices as fit together. Its replica batches commands, proposes
 * no-ops, names the leader, refuses a replaced command and times out early. Its server reads by
 * index in every part. Its clerk follows hints, skips sequence numbers and tracks an index per key.
 */
import { startWith } from '../../../../../labs/lab4-kv/node.ts';
import type { CreateReplica, CreateServer } from '../../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../../solutions/lab4-kv/index.ts';
import { ReadIndexServer, SessionClerk } from '../../../../../solutions/lab4-kv/reads.ts';
import { createKv } from '../../../../../solutions/lab4-kv/sessions.ts';
import {
  applyBatches,
  RereadingSessions,
  withBatchedIds,
  withBatches,
  withGaps,
} from '../parts-a-to-c/choice-batching-replica.ts';
import {
  HintingReplica,
  withNoOps,
  withRedirects,
} from '../parts-a-to-c/choice-talkative-replica.ts';
import { withRefusals } from '../parts-a-to-c/refuses-what-was-replaced.ts';
import { withIndexPerKey } from '../step-d3/remembers-each-key.ts';
import { withShortTimeout } from './choice-short-timeout.ts';

const Replica = withShortTimeout(withBatches(withRefusals(HintingReplica)));
const Server = withBatchedIds(withNoOps(ReadIndexServer));
const Clerk = withIndexPerKey(withGaps(withRedirects(SessionClerk)));

const createReplica: CreateReplica = (env, servers, createRaft, machine) =>
  new Replica(env, servers, createRaft, applyBatches(machine));
const halves = { createReplica, kv: createKv(new RereadingSessions()) };
const createServer: CreateServer = (...args) => new Server(...args, halves).start();

export const start = startWith({
  ...parts,
  ...halves,
  createServer,
  createReadIndexServer: createServer,
  createClerk: (env, servers) => new Clerk(env, servers),
});
