/**
 * `AbortController` and `structuredClone` for simulated nodes. Node's own versions would expose
 * real timers and objects that can't be frozen. These classes keep all state in their instances, so
 * all nodes can share them.
 */
import { throwUnavailable } from './refusal.ts';

const CODES: Readonly<Record<string, number>> = {
  AbortError: 20,
  TimeoutError: 23,
  DataCloneError: 25,
};

class DOMException extends Error {
  readonly code: number;

  constructor(message = '', name = 'Error') {
    super(message);
    this.name = name;
    this.code = Object.hasOwn(CODES, name) ? (CODES[name] as number) : 0;
  }
}

type AbortEvent = { readonly type: 'abort'; readonly target: AbortSignal };
type Listener = ((event: AbortEvent) => void) | { handleEvent(event: AbortEvent): void };

/** A private token, so that only this module can construct a signal. */
const KEY = Symbol('key');
let abortSignal: (signal: AbortSignal, reason: unknown) => void;

class AbortSignal {
  #isAborted = false;
  #reason: unknown;
  #onabort: Listener | null = null;
  readonly #listeners = new Set<Listener>();
  readonly #dependents: AbortSignal[] = [];
  readonly #callOnabort = (event: AbortEvent): void => this.#call(this.#onabort, event);

  static {
    abortSignal = (signal, reason) => signal.#abort(reason);
  }

  constructor(key: symbol) {
    if (key !== KEY) throw new TypeError('Illegal constructor: use new AbortController().signal');
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal(KEY);
    signal.#abort(reason);
    return signal;
  }

  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const sources = [...signals];
    const aborted = sources.find((source) => source.#isAborted);
    if (aborted) return AbortSignal.abort(aborted.#reason);
    const signal = new AbortSignal(KEY);
    for (const source of sources) source.#dependents.push(signal);
    return signal;
  }

  static timeout(): never {
    const advice = 'Use `env.sleep(ms).then(() => controller.abort())`';
    return throwUnavailable('AbortSignal.timeout', advice);
  }

  get aborted(): boolean {
    return this.#isAborted;
  }

  get reason(): unknown {
    return this.#reason;
  }

  get onabort(): Listener | null {
    return this.#onabort;
  }

  set onabort(listener: Listener | null) {
    this.#onabort = listener;
    this.#listeners.add(this.#callOnabort);
  }

  throwIfAborted(): void {
    if (this.#isAborted) throw this.#reason;
  }

  /** A signal fires at most once, so the `once` option is ignored. */
  addEventListener(type: string, listener: Listener, options?: { signal?: AbortSignal }): void {
    const removalSignal = options?.signal;
    if (type !== 'abort' || removalSignal?.aborted) return;
    this.#listeners.add(listener);
    removalSignal?.addEventListener('abort', () => this.#listeners.delete(listener));
  }

  removeEventListener(type: string, listener: Listener): void {
    if (type === 'abort') this.#listeners.delete(listener);
  }

  /** Marks all dependent signals as aborted before calling any listener. */
  #abort(reason: unknown = new DOMException('This operation was aborted', 'AbortError')): void {
    const aborted: AbortSignal[] = [];
    const signals: AbortSignal[] = [this];
    for (const signal of signals) {
      if (signal.#isAborted) continue;
      signal.#isAborted = true;
      signal.#reason = reason;
      aborted.push(signal);
      for (const dependent of signal.#dependents.splice(0)) signals.push(dependent);
    }
    for (const signal of aborted) signal.#dispatch();
  }

  #dispatch(): void {
    const event = { type: 'abort', target: this, currentTarget: this } as const;
    for (const listener of Array.from(this.#listeners))
      if (this.#listeners.delete(listener)) this.#call(listener, event);
  }

  #call(listener: Listener | null, event: AbortEvent): void {
    try {
      if (typeof listener === 'function') listener.call(this, event);
      else listener?.handleEvent(event);
    } catch (error) {
      // As in Node, `abort` doesn't rethrow. The error is reported as uncaught on this node.
      void Promise.reject(error);
    }
  }
}

class AbortController {
  readonly #signal = new AbortSignal(KEY);

  get signal(): AbortSignal {
    return this.#signal;
  }

  abort(reason?: unknown): void {
    abortSignal(this.#signal, reason);
  }
}

/** Wraps the native function, whose errors would expose a mutable class shared by all nodes. */
const structuredClone = <T>(value: T, options?: { transfer?: ArrayBuffer[] }): T => {
  const transfer = [...(options?.transfer ?? [])];
  if (!transfer.every((item) => item instanceof ArrayBuffer))
    throw new DOMException('Only an ArrayBuffer can be transferred.', 'DataCloneError');
  try {
    const copy = globalThis.structuredClone(value);
    for (const buffer of transfer) (buffer as unknown as { transfer(): void }).transfer();
    return copy;
  } catch (error) {
    if (!(error instanceof globalThis.DOMException)) throw error;
    throw new DOMException(error.message, error.name);
  }
};

export const WEB_GLOBALS = { AbortController, AbortSignal, DOMException, structuredClone };
