import type { NodeId } from '#harness';
import type { Payment } from '../../../../labs/lab1-rpc/types.ts';
import type { NodeOptions } from './boot.ts';

/** The accounts and payments that calls have tried to change at one bank. */
export type BankData = {
  readonly accounts: Set<string>;
  readonly ownedAccounts: Set<string>;
  /** The first payment that was submitted under each ID. */
  readonly payments: Map<string, Payment>;
};

type Intents = { readonly accepted: Set<string>; readonly forgotten: Set<string> };

/** The nodes, data and intents that a scenario has created, for its final check. */
export class Inventory {
  readonly nodes = new Map<NodeId, NodeOptions>();
  readonly #data = new Map<NodeId, BankData>();
  readonly #intents = new Map<NodeId, Intents>();

  listNodes(isWanted: (options: NodeOptions) => unknown): NodeId[] {
    return [...this.nodes].filter(([, options]) => isWanted(options)).map(([id]) => id);
  }

  dataAt(bank: NodeId): BankData {
    let data = this.#data.get(bank);
    if (!data) {
      data = { accounts: new Set(), ownedAccounts: new Set(), payments: new Map() };
      this.#data.set(bank, data);
    }
    return data;
  }

  intentsOf(node: NodeId): Intents {
    let intents = this.#intents.get(node);
    if (!intents)
      this.#intents.set(node, (intents = { accepted: new Set(), forgotten: new Set() }));
    return intents;
  }

  recordCall(bank: NodeId, method: string, args: object): void {
    const { accounts, ownedAccounts, payments } = this.dataAt(bank);
    const { account, payment, from, to, amount } = args as Payment & { account: string };
    if (method === 'deposit') accounts.add(account);
    if (method === 'setOwner') ownedAccounts.add(account);
    if (method === 'transfer' || method === 'putPayment') accounts.add(from).add(to);
    if (method === 'putPayment' && !payments.has(payment))
      payments.set(payment, { payment, from, to, amount });
  }
}
