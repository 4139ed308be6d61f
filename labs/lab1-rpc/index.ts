/** Given. The lab's entry point, which builds a node's program from the files that you write. */
import { createClient } from './client.ts';
import { createDurableClient } from './durable-client.ts';
import { startWith } from './node.ts';
import { putPayment } from './payments.ts';
import { sealedNet } from './sealed-net.ts';
import { createServer } from './server.ts';

export const start = startWith({
  createClient,
  createServer,
  putPayment,
  createDurableClient,
  sealedNet,
});
