/**
 * Checks that the history is still strictly serializable whenever a transaction returns. The
 * specific rules only explain a violation after it has been found.
 */
import { TransactionChecker, type EventOf, type NodeId, type Transaction } from '#harness';
import type { Operation, Value } from '#lab4';
import type { TransactionOperation } from '../../../../../labs/lab5-sharding/types.ts';
import type { Evidence, Monitor, MonitorFactory } from '../../../../kit/monitor.ts';
import { cite, formatMs } from '../../../../kit/values.ts';
import { Rules } from '../../../../kit/rules.ts';
import type { NodeRole } from '../../story/boot.ts';
import { formatTransaction, formatTransactionAnswers } from '../../story/labels.ts';
import { Obstacles } from './obstacles.ts';
import { explainError, TRANSACTION_RULES, type Times } from './explain-transactions.ts';
import type { RuleContext } from '../rule-texts.ts';
import { SerialStore } from '../store/serial-store.ts';

type Context = RuleContext<typeof TRANSACTION_RULES>;

/**
 * Used only in Part D. If a scenario's calls overlap, it must write only with `cas` and `put`, and
 * never write the same value to a key twice.
 */
export const transactionMonitor: MonitorFactory = {
  rules: TRANSACTION_RULES,
  create: (context) => new TransactionMonitor(context),
};

class TransactionMonitor extends Rules<Context> implements Monitor {
  readonly #checker = new TransactionChecker();
  readonly #obstacles = new Obstacles();
  /** Part D's clients. Other clients may make writes that the checker doesn't support. */
  readonly #clients = new Set<NodeId>();
  readonly #serial = new SerialStore();
  readonly #operations = new Map<number, readonly Operation[]>();
  /** The key-value pairs written so far. */
  readonly #versions = new Set<string>();
  /**
   * False once a call appends, writes null, or repeats a key's value while `#serial` is still
   * exact. The checker needs unique values to tell which write a read saw, so `#serial` takes over.
   */
  #areValuesDistinct = true;
  readonly #open = new Map<number, Transaction>();
  readonly #history = new Map<Transaction, Times>();
  /** The event to cite for each transaction: `return` if it has a result, otherwise `invoke`. */
  readonly #events = new Map<Transaction, EventOf<'invoke' | 'return'>>();

  observe(event: Parameters<Monitor['observe']>[0]): void {
    this.#obstacles.observe(event);
    if (event.type === 'probe' && event.name === 'role') this.#recordRole(event);
    if (event.type === 'invoke') this.#observeCall(event);
    if (event.type === 'return') this.#observeAnswer(event);
  }

  #recordRole({ node, data }: EventOf<'probe'>): void {
    const role = data as NodeRole;
    if (role.role === 'client' && role.transactions) this.#clients.add(node);
  }

  /** Treats an ordinary call as a transaction with one operation. */
  #observeCall(event: EventOf<'invoke'>): void {
    const { node, method, call, args, at } = event;
    if (!this.#clients.has(node) || (method !== 'transact' && method !== 'call')) return;
    const operations = [args[1]].flat() as unknown as readonly Operation[];
    this.#operations.set(call, operations);
    this.#serial.begin();
    this.#areValuesDistinct &&=
      !this.#serial.isExact || operations.every((one) => this.#isDistinct(one));
    if (!this.#areValuesDistinct) return;
    const one = this.#checker.call(node, operations.map(toTransactionOperation));
    this.#open.set(call, one);
    this.#history.set(one, { at });
    this.#events.set(one, event);
  }

  #isDistinct(operation: Operation): boolean {
    if (operation.op === 'get') return true;
    const version = JSON.stringify([operation.key, operation.value]);
    if (operation.op === 'append' || operation.value === null || this.#versions.has(version))
      return false;
    this.#versions.add(version);
    return true;
  }

  #checkSerial(event: EventOf<'return'>): void {
    const { node, call, value } = event;
    const operations = this.#operations.get(call);
    if (!operations) return;
    const answers = parseAnswers(value);
    const evidence = cite(
      event,
      () => `${formatTransaction(operations)}, found ${formatTransactionAnswers(answers ?? [])}`,
    );
    const mismatch = this.#serial.end(operations, answers, evidence);
    if (mismatch && !this.#areValuesDistinct)
      this.report(mismatch.rule, node, mismatch.text, mismatch.events);
  }

  #observeAnswer(event: EventOf<'return'>): void {
    this.#checkSerial(event);
    const { node, call, value, at } = event;
    const one = this.#open.get(call);
    const answers = parseAnswers(value);
    if (!one || !answers) return;
    this.#history.set(one, { at: this.#history.get(one)?.at ?? at, endedAt: at });
    this.#events.set(one, event);
    if (this.#operations.get(call)?.[0]?.op === 'put')
      Object.assign(one.operations[0] ?? {}, { expected: answers[0] });
    const error = this.#checker.answer(one, answers);
    if (!error) return;
    const { rule, text, transactions } = explainError(error, this.#history);
    const inOrder = transactions.toSorted((a, b) => this.#timeOf(a) - this.#timeOf(b));
    // The locks that this client was told about but ignored.
    const locks = this.#obstacles.findLocks(node, this.#history.get(one)?.at ?? at);
    this.report(rule, node, text, [
      ...(rule === 'tx/no-lost-update' ? locks : []),
      ...inOrder.flatMap((each) => this.#prove(each)),
    ]);
  }

  #timeOf(one: Transaction): number {
    const { at = 0, endedAt = at } = this.#history.get(one) ?? {};
    return endedAt;
  }

  #prove(one: Transaction): Evidence[] {
    const event = this.#events.get(one);
    if (!event) return [];
    const { at = 0, endedAt } = this.#history.get(one) ?? {};
    const { operations, answers } = one;
    const asked = formatTransaction(operations);
    if (endedAt === undefined || !answers)
      return [cite(event, `calls ${asked}; its outcome is unknown`)];
    const found = formatTransactionAnswers(answers);
    return [cite(event, `${asked}, called at ${formatMs(at)}, found ${found}`)];
  }
}

function toTransactionOperation(operation: Operation): TransactionOperation {
  if (operation.op === 'get' || operation.op === 'cas') return operation;
  // Model a put as a cas that always succeeds. `expected` is filled in when the put returns.
  if (operation.op === 'put') return { ...operation, op: 'cas' } as TransactionOperation;
  throw new Error(`a story with transactions calls ${operation.op}, which no rule can judge`);
}

/** Returns the results of a successful transaction or call. */
function parseAnswers(value: unknown): readonly Value[] | undefined {
  const { status, answers, answer } = (value ?? {}) as {
    readonly status?: string;
    readonly answers?: readonly Value[];
    readonly answer?: Value;
  };
  if (status !== 'ok') return undefined;
  return answers ?? [answer ?? null];
}
