/** Builds a trace of a bank and its clients event by event, for testing the rules. */
import { pack, type Millis, type NodeId, type Plain } from '#harness';
import { emptyBooks, enter } from '../../../../labs/lab1-rpc/bank.ts';
import type { Books } from '../../../../labs/lab1-rpc/types.ts';
import { lab1Rules } from './index.ts';
import { HandWrittenRun, type SentDatagram } from '../../../tests/support/kit/hand-written-run.ts';

type Options = { readonly [name: string]: Plain };
type CallOptions = {
  to?: NodeId;
  method?: string;
  args?: { readonly [name: string]: Plain };
  within?: Millis;
  client?: number;
};

const BANK = 'bank';

export class HandWrittenBankRun extends HandWrittenRun {
  /** The ledger on the bank's disk. */
  books: Books = emptyBooks;
  readonly #calls = new Map<
    string,
    { readonly node: NodeId; readonly call: number; readonly args: Plain }
  >();

  constructor(options: Options = {}) {
    super(lab1Rules.monitors, options);
    for (const node of [BANK, 'c1', 'c2']) this.start(node);
  }

  /** The IDs of the violated rules, in the order in which they were reported. */
  get brokenRules(): readonly string[] {
    return [...new Set(this.violations.map(({ rule }) => rule))];
  }

  finishAt(time: Millis): readonly string[] {
    this.at(time);
    this.finish();
    return this.brokenRules;
  }

  // ---- The application ----

  call(node: NodeId, memo: string, asking: CallOptions = {}): this {
    const {
      to = BANK,
      method = 'deposit',
      args = { account: 'alice', amount: 10 },
      within,
      client = 0,
    } = asking;
    const all = { memo, ...args };
    const options: Plain = within === undefined ? {} : { within };
    return this.#invoke(node, memo, 'call', [client, to, method, all, options], all);
  }

  returnOutcome(memo: string, outcome: Plain): this {
    return this.#return(memo, 'call', outcome);
  }

  intend(node: NodeId, memo: string, asking: CallOptions = {}): this {
    const { to = BANK, method = 'deposit', args = { account: 'alice', amount: 10 } } = asking;
    const all = { memo, ...args };
    return this.#invoke(node, memo, 'intend', [`i-${memo}`, to, method, all], all);
  }

  returnIntend(memo: string): this {
    return this.#return(memo, 'intend', null);
  }

  /** Records a complete `intend`: the call, the save and the return. Takes one millisecond. */
  intendAndSave(node: NodeId, memo: string): this {
    this.intend(node, memo).save(node, { memory: [memo] });
    return this.returnIntend(memo);
  }

  askOutcome(memo: string): this {
    const { node, args } = this.#known(memo);
    return this.#invoke(node, memo, 'outcome', [`i-${memo}`], args);
  }

  returnKnownOutcome(memo: string, result: Plain): this {
    return this.#return(memo, 'outcome', result);
  }

  forget(memo: string): this {
    const { node, args } = this.#known(memo);
    return this.#invoke(node, memo, 'forget', [`i-${memo}`], args).#return(memo, 'forget', null);
  }

  #known(memo: string) {
    const known = this.#calls.get(memo);
    if (!known) throw new Error(`nobody asked for ${memo}`);
    return known;
  }

  #invoke(node: NodeId, memo: string, method: string, args: readonly Plain[], all: Plain): this {
    const call = this.next();
    this.#calls.set(memo, { node, call, args: all });
    return this.emit({ type: 'invoke', node, life: this.life(node), call, method, args });
  }

  #return(memo: string, method: string, value: Plain): this {
    const { node, call } = this.#known(memo);
    return this.emit({ type: 'return', node, life: this.life(node), call, method, value });
  }

  // ---- The network ----

  send(from: NodeId, to: NodeId, message: Plain, forged = false): SentDatagram {
    return this.emitSend(from, to, message, forged);
  }

  request(memo: string, id = `r-${memo}`, to: NodeId = BANK, method = 'deposit'): SentDatagram {
    const { node, args } = this.#known(memo);
    return this.send(node, to, { kind: 'request', id, method, args });
  }

  reply(memo: string, value: Plain, id = `r-${memo}`): SentDatagram {
    return this.send(BANK, this.#known(memo).node, {
      kind: 'reply',
      id,
      result: { status: 'ok', value },
    });
  }

  refuse(memo: string, id = `r-${memo}`): SentDatagram {
    const result = { status: 'refused', reason: 'no-such-method' };
    return this.send(BANK, this.#known(memo).node, { kind: 'reply', id, result });
  }

  deliver(sent: SentDatagram): this {
    this.emitDelivery(sent);
    return this;
  }

  tamper(sent: SentDatagram, message: Plain): SentDatagram {
    const { id, from, to } = sent;
    const { value } = pack(message, 'message');
    this.emit({ type: 'tamper', id, from, to, message: value });
    return { ...sent, message: value };
  }

  // ---- The disk and the bank ----

  runStep(memo: string, value: Plain, receipts: number, think = 0, dropped: Plain = null): this {
    return this.probe(BANK, 'step', { memo, value, receipts, think, dropped });
  }

  /** Returns the ledger after a deposit of 10 into alice's account. */
  booksAfterDeposit(memo: string, books = this.books): Books {
    const balance = (books.balances['alice'] ?? 0) + 10;
    return enter({ ...books, balances: { ...books.balances, alice: balance } }, 'deposit', memo);
  }

  saveBooks(books: Books): this {
    this.books = books;
    return this.save(BANK, { books: books as unknown as Plain });
  }

  /** Executes and saves a deposit like a correct server, and returns the value for the reply. */
  executeDeposit(memo: string, think = 0): Plain {
    const next = this.booksAfterDeposit(memo);
    const value = { receipt: next.receipts, balance: next.balances['alice'] ?? 0 };
    this.runStep(memo, value, next.receipts, think).saveBooks(next);
    return value;
  }

  /** Records a request, its execution and its reply. The call doesn't return yet. */
  answerCall(memo: string): Plain {
    this.deliver(this.request(memo));
    const value = this.executeDeposit(memo);
    this.deliver(this.reply(memo, value));
    return value;
  }
}

export const okOutcome = (value: Plain): Plain => ({ status: 'ok', value });
