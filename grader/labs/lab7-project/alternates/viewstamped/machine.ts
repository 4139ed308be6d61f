/** The state machine: it executes committed entries, and answers the calls made at this server. */
import type { Key, Value } from '../../../../../labs/lab7-project/types.ts';
import type { Entry } from './messages.ts';

export class Machine {
  private readonly values = new Map<Key, Value>();
  private readonly calls = new Map<string, { entry: Entry; answer: (before: Value) => void }>();

  /** Resolves with the key's previous value once the entry has been executed. */
  resultOf(entry: Entry): Promise<Value> {
    return new Promise((answer) => this.calls.set(entry.id, { entry, answer }));
  }

  unanswered(): Entry[] {
    return [...this.calls.values()].map((call) => call.entry);
  }

  execute({ id, operation }: Entry): void {
    const before = this.values.get(operation.key) ?? null;
    if (operation.kind === 'put' || (operation.kind === 'cas' && operation.expected === before)) {
      this.values.set(operation.key, operation.value);
    }
    this.calls.get(id)?.answer(before);
    this.calls.delete(id);
  }
}
