/** The server's reply cache. Replies below a client's watermark (`floor`) are discarded. */
import type { Plain } from '#harness';
import { findOwn } from '../../../../../labs/lab1-rpc/bank.ts';
import type { Result, ServerEnv } from '../../../../../labs/lab1-rpc/types.ts';

type Past = { readonly floor: number; readonly answers: { readonly [number: string]: Result } };
type Memory = { readonly [name: string]: Past };

/** Raises a client's watermark and discards the replies below it. */
function above(past: Past, newFloor: number): Past {
  if (newFloor <= past.floor) return past;
  const answers = Object.entries(past.answers).filter(([number]) => Number(number) >= newFloor);
  return { floor: newFloor, answers: Object.fromEntries(answers) };
}

export function openPasts(env: ServerEnv) {
  /** Watermarks that haven't been saved yet. */
  const floors = new Map<string, number>();
  const memory = (): Memory => (env.disk.load('memory') ?? {}) as Memory;
  const of = (name: string): Past =>
    above(findOwn(memory(), name) ?? { floor: 0, answers: {} }, floors.get(name) ?? 0);

  return {
    of,
    learn(note: Plain): void {
      const { name, floor } = (note ?? {}) as { readonly name?: unknown; readonly floor?: unknown };
      if (typeof name !== 'string' || typeof floor !== 'number') return;
      floors.set(name, Math.max(floor, floors.get(name) ?? 0));
    },
    /** Returns the state to save, with the latest watermarks applied and this reply added. */
    withAnswer(name: string, number: number, result: Result): Memory {
      const next: Record<string, Past> = { ...memory() };
      for (const [one] of floors) if (Object.hasOwn(next, one)) next[one] = of(one);
      const { floor, answers } = of(name);
      const kept = number >= floor ? { [number]: result } : {};
      next[name] = { floor, answers: { ...answers, ...kept } };
      return next;
    },
    /** Call after saving, to drop the pending watermarks that are now on disk. */
    saved(): void {
      for (const name of floors.keys()) if (Object.hasOwn(memory(), name)) floors.delete(name);
    },
  };
}
