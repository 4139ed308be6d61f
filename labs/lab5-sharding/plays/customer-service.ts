/** Note 22: web servers that run different versions of a program and share one store. */
import type { Env, NodeId } from '#harness';
import type { ShardStory } from '#kit/lab5';
import { startProgram } from './define.ts';

/** A customer record in the store. No single version writes all of these fields. */
export type StoredCustomer = {
  readonly phone?: string | undefined;
  readonly phones?: readonly string[];
  readonly email?: string | null;
};
/** A customer record after a web server has parsed it. */
export type Customer = { readonly phone: string; readonly email?: string | null };

export type Version = {
  readonly number: number;
  /** Returns undefined if this version can't parse the stored record. */
  readonly read: (stored: StoredCustomer) => Customer | undefined;
  readonly write: (customer: Customer) => StoredCustomer;
};

interface Store {
  Read(name: string): StoredCustomer;
  Write(args: StoredCustomer & { readonly name: string }): 'written';
}

/** Every customer starts with a record that version 1 wrote. */
const FIRST: StoredCustomer = { phone: '555' };

function runStore({ rpc }: Env<Store>): void {
  const customers = new Map<string, StoredCustomer>();
  rpc.handle('Read', (name) => customers.get(name) ?? FIRST);
  rpc.handle('Write', ({ name, ...stored }) => {
    customers.set(name, stored);
    return 'written';
  });
}

export type WebReply = Customer | 'cannot read' | 'no answer';

/** Reads a customer's record, and writes it back if there is a change. Servers are stateless. */
async function serveCustomer(
  { rpc }: Env<Store>,
  { read, write }: Version,
  name: string,
  change?: Partial<Customer>,
): Promise<WebReply> {
  const stored = await rpc.call('store', 'Read', name);
  if (!stored) return 'no answer';
  const customer = read(stored);
  if (!customer) return 'cannot read';
  if (!change) return customer;
  const changed = { ...customer, ...change };
  const reply = await rpc.call('store', 'Write', { name, ...write(changed) });
  return reply ? changed : 'no answer';
}

/** A store and a set of web servers, which all start on the same version. */
export class CustomerService {
  readonly #story: ShardStory;
  readonly #installed = new Map<NodeId, Version>();

  constructor(story: ShardStory, servers: readonly NodeId[], first: Version) {
    this.#story = story;
    startProgram(story, 'store', runStore);
    for (const server of servers)
      startProgram(story, server, (env: Env<Store>) => {
        const version = this.#installed.get(server) ?? first;
        env.trace(`version ${version.number}`);
        return {
          show: (name: string) => serveCustomer(env, version, name),
          update: (name: string, change: Partial<Customer>) =>
            serveCustomer(env, version, name, change),
        };
      });
  }

  /** Restarts a web server with a different version. */
  async install(server: NodeId, version: Version): Promise<void> {
    const stop = this.#story.nemesis.crash(server);
    this.#installed.set(server, version);
    stop.end();
    await this.#story.sleep(1);
  }

  async show(server: NodeId, name: string): Promise<WebReply> {
    return (await this.#story.world.invoke(server, 'show', name)) as WebReply;
  }

  async update(server: NodeId, name: string, change: Partial<Customer>): Promise<WebReply> {
    return (await this.#story.world.invoke(server, 'update', name, change)) as WebReply;
  }
}
