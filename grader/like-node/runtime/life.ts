/** Holds a node's `Env` for one *life* (from start to crash). A restart reloads this module. */
import type { Env } from '#harness';

type AnyEnv = Env<Record<string, (args: unknown) => unknown>, Record<string, unknown>>;

let current: AnyEnv | undefined;

export function findEnv(): AnyEnv {
  if (current) return current;
  throw new TypeError('In this lab, modules cannot use timers, time or randomness while loading.');
}

/** Returns a stub that throws. The stub also logs the error, because a library may swallow it. */
export const refuse = (name: string) =>
  function refused(): never {
    const text = `${name} cannot be simulated. See docs/bring-your-own.md#differences-from-node.`;
    console.error(text);
    throw new TypeError(text);
  };

/** A JSON round trip: drops prototypes and `undefined`, and returns a mutable copy. */
const copy = <T>(value: T): T => {
  const text = JSON.stringify(value);
  return (text === undefined ? undefined : JSON.parse(text)) as T;
};

/** Call when a node starts. Returns an Env that copies messages and saved values through JSON. */
export function beginLife(env: AnyEnv): AnyEnv {
  const { net, rpc, disk } = (current = env);
  const copyCells = (cells: object) =>
    Object.fromEntries(Object.entries(cells).map(([name, value]) => [name, copy(value)]));
  const copyReply = (reply: unknown) => (reply instanceof Promise ? reply.then(copy) : copy(reply));
  return {
    ...env,
    net: {
      send: (to, message) => net.send(to, copy(message)),
      receive: (receiver) => net.receive((message, from) => receiver(copy(message), from)),
    },
    rpc: {
      call: (to, name, args, options) => rpc.call(to, name, copy(args), options).then(copy),
      handle: (name, fn) => rpc.handle(name, (args, from) => copyReply(fn(copy(args), from))),
    },
    disk: { load: (cell) => copy(disk.load(cell)), save: (cells) => disk.save(copyCells(cells)) },
  };
}
