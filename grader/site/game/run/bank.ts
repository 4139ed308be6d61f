/** Lab 1 in the game: one client, and a bank with one account. */
import type { NodeId, Plain, TraceEvent } from '#harness';
import type { Books } from '../../../../labs/lab1-rpc/types.ts';
import { booksRules } from '../../../labs/lab1-rpc/rules/books-rules.ts';
import { RunFacts } from '../../../labs/lab1-rpc/rules/run-facts.ts';
import { createBankBoot } from '../../../labs/lab1-rpc/story/boot.ts';
import { labels } from '../../../labs/lab1-rpc/story/labels.ts';
import type { Chip } from '../../../viewer/lab-view.ts';
import type { MessageLabel } from '../../figures/run/scene.ts';
import type { GameEvent } from '../level.ts';
import type { GameCard, GameLab, StateTracker } from './game-lab.ts';

const AMOUNT = 10;

/** Extracts the sequence number from the end of a message's call ID. */
const readNumber = (message: Plain): number =>
  Number((message as { id: string }).id.split('/').at(-1));

function describeMessage(message: Plain): MessageLabel {
  const number = readNumber(message);
  const text = (message as { kind: string }).kind === 'request' ? `Deposit ${AMOUNT}` : 'Done';
  return { text, note: `#${number}`, color: number };
}

const toChip = (number: number): Chip => ({ text: `#${number}`, color: number, stage: 'kept' });

class BankTracker implements StateTracker {
  #balance = 0;
  /** The deposit number of each payment. A number repeats if that deposit was paid twice. */
  readonly #paid: number[] = [];
  /** Whether each deposit has received a reply, keyed by call ID. */
  readonly #answered = new Map<number, boolean>();
  readonly #sent = new Set<number>();
  /** The number of payments that the bank hasn't replied to yet. */
  #unreplied = 0;

  /** The deposits that the bank would detect as duplicates. Undefined if it never deduplicates. */
  #remembered: Chip[] | undefined;

  constructor(canRemember: boolean) {
    if (canRemember) this.#remembered = [];
  }

  follow(event: TraceEvent): GameEvent[] {
    if (!('node' in event)) return [];
    const toEvents = (kind: string, text: string): GameEvent[] => [
      { kind, node: event.node, text },
    ];
    if (event.type === 'crash')
      this.#remembered &&= this.#remembered.filter(({ stage }) => stage === 'kept');
    if (event.type === 'invoke') this.#answered.set(event.call, false);
    if (event.type === 'return') {
      this.#answered.set(event.call, true);
      return toEvents('answered', 'The client gets its reply and stops retrying.');
    }
    if (event.type === 'durable') {
      const { balances, lastPage } = (event.cells['books'] ?? {}) as Partial<Books>;
      const balance = balances?.['you'] ?? 0;
      if (balance <= this.#balance) return [];
      const number = Number(lastPage?.at(-1)?.memo.slice('#'.length));
      this.#balance = balance;
      this.#unreplied++;
      const memory = event.cells['memory'] as Record<string, { results: object }> | undefined;
      const saved = Object.values(memory ?? {}).flatMap(({ results }) => Object.keys(results));
      this.#remembered &&= memory
        ? saved.map((one) => toChip(Number(one)))
        : [{ ...toChip(number), stage: 'begun' }];
      this.#paid.push(number);
      const payment = `The bank pays deposit #${number} into the account.`;
      if (this.#remembered?.length !== 0) return toEvents('pays', payment);
      const reason = `The client has already acknowledged #${number}, so the bank forgets it.`;
      return toEvents('pays', `${payment} ${reason}`);
    }
    if (event.type !== 'send') return [];
    const number = readNumber(event.message);
    if (event.node === 'bank') {
      const isPaidNow = this.#unreplied > 0;
      this.#unreplied -= Number(isPaidNow);
      const text = `The bank recognizes deposit #${number} and does not pay it again.`;
      return isPaidNow ? [] : toEvents('recognizes', text);
    }
    if (this.#sent.has(number))
      return toEvents('retries', 'The client has no reply yet, so it retries.');
    this.#sent.add(number);
    return toEvents('asks', `The client sends deposit #${number}.`);
  }

  describe(node: NodeId): GameCard {
    const card = { node, title: node, timer: 'Retry' };
    const answered = [...this.#answered.values()];
    if (node === 'bank') {
      const twice = this.#paid.find((number, i) => this.#paid.indexOf(number) < i);
      const memory = this.#remembered ? [{ name: 'remembers', chips: this.#remembered }] : [];
      return {
        ...card,
        summary: 'balance',
        figure: String(this.#balance),
        lines: [{ name: 'paid', chips: this.#paid.map(toChip) }, ...memory],
        calls: [],
        ...(twice !== undefined && { alarm: `paid #${twice} twice` }),
      };
    }
    const chips = answered.map((isDone, i): Chip => ({
      text: `#${i + 1}${isDone ? '' : ' waiting'}`,
      color: i + 1,
      stage: isDone ? 'done' : 'begun',
    }));
    return {
      ...card,
      summary: 'sent',
      figure: String(answered.length * AMOUNT),
      lines: [{ name: 'calls', chips }],
      hasTimer: answered.includes(false),
      calls: [{ method: 'deposit', text: `Deposit ${AMOUNT}` }],
      isClient: true,
    };
  }
}

export const bank: GameLab = {
  monitor: { rules: booksRules.rules, create: (context) => new RunFacts(context, [booksRules]) },
  labels,
  createBoot: createBankBoot,
  stages: { begun: 'only in memory', kept: 'on disk' },
  roles: { client: { clients: 1 }, bank: { server: 'yours' } },
  harms: { 'at-most-once': 'The bank paid one deposit twice.' },
  calls: {
    deposit(_, nth) {
      const args = { memo: `#${nth}`, account: 'you', amount: AMOUNT };
      return ['call', 0, 'bank', 'deposit', args, {}];
    },
  },
  describeMessage,
  createTracker: () => new BankTracker(true),
};

/**
 * A bank that runs Lab 1's example server. That server doesn't detect duplicate requests, so it
 * already has the bug and no mutant is needed.
 */
export const exampleBank: GameLab = {
  ...bank,
  roles: { ...bank.roles, bank: { server: 'given' } },
  stages: {},
  createTracker: () => new BankTracker(false),
  corrected: bank,
};
