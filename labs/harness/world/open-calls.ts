import type { Plain } from '../env.ts';
import type { RpcMessage } from '../rpc.ts';

/** Tracks the pending RPCs of a run, and which incarnation (`life`) of a node made each one. */
export class OpenCalls {
  readonly #callers = new Map<number, object>();

  open(call: number, life: object): void {
    this.#callers.set(call, life);
  }

  /** Forgets a call once it gets its reply or times out. */
  close(call: number): void {
    this.#callers.delete(call);
  }

  /** Whether a message is an RPC reply that this incarnation isn't waiting for. */
  isLate(message: Plain, life: object): boolean {
    const rpc = message as RpcMessage | null;
    return rpc?.kind === 'rpc-reply' && this.#callers.get(rpc.call) !== life;
  }
}
