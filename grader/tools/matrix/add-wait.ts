/**
 * Wraps a program to add delays. This file is bundled to run on nodes, so it imports only types.
 */
import type { Env, Millis } from '#harness';

export type Wait = {
  /** When to wait: at each node start, in each application call, or before handling a request. */
  readonly place: 'start' | 'call' | 'message';
  /** `work` stalls the whole node, while `sleep` delays only the code that awaits it. */
  readonly kind: 'work' | 'sleep';
  readonly ms: Millis;
};

type AnyFunction = (...args: unknown[]) => unknown;
type AnyEnv = Env<Record<string, (args: unknown) => unknown>>;
type Start = (env: AnyEnv, config: unknown) => object;
/** Wraps a function so that it waits before running. */
type Delay = <F extends (...args: never[]) => unknown>(act: F) => F;

const delayBy = (wait: () => Promise<void> | undefined): Delay =>
  ((act: AnyFunction) =>
    (...args: unknown[]) =>
      wait()?.then(() => act(...args)) ?? act(...args)) as Delay;

/** Creates the wrappers for application calls, incoming messages and outgoing messages. */
function createDelays(env: AnyEnv, { place, kind, ms }: Wait): Record<string, Delay | undefined> {
  if (place !== 'start')
    return { [place]: delayBy(() => (kind === 'work' ? void env.work(ms) : env.sleep(ms))) };
  if (kind === 'work') {
    void env.work(ms);
    return {};
  }
  let asleep: Promise<void> | undefined = env.sleep(ms).then(() => (asleep = undefined));
  const delay = delayBy(() => asleep);
  return { call: delay, message: delay, send: delay };
}

const isReply = (message: unknown): boolean => (message as { kind?: unknown })?.kind === 'reply';

/** This call in Labs 4 and 5 runs only provided code, so a student's program can't delay it. */
const GIVEN_CALL = 'ask';

const noDelay: Delay = (act) => act;

/** @param asyncCalls the functions that return a promise: only those can sleep */
export function addWait(start: Start, wait: Wait, asyncCalls: readonly string[]): Start {
  const waiting: Start = (env, config) => {
    const { call = noDelay, message = noDelay, send = noDelay } = createDelays(env, wait);
    const net: AnyEnv['net'] = {
      send: send(env.net.send),
      // Deliver replies without delay, as `env.rpc` does. Otherwise the program would appear to
      // ignore a reply, which violates an unrelated rule.
      receive: (receiver) =>
        env.net.receive((one, from) => (isReply(one) ? receiver : message(receiver))(one, from)),
    };
    const rpc: AnyEnv['rpc'] = {
      call: send(env.rpc.call),
      handle: (method, handler) => env.rpc.handle(method, message(handler)),
    };
    const application = start({ ...env, net, rpc }, config);
    const mayWait = (name: string) =>
      wait.kind === 'work' ? name !== GIVEN_CALL : asyncCalls.includes(name);
    const entries = listNames(application).map((name): [string, unknown] => {
      const member: unknown = Reflect.get(application, name);
      if (typeof member !== 'function') return [name, member];
      return [name, (mayWait(name) ? call : noDelay)(member.bind(application) as AnyFunction)];
    });
    return Object.fromEntries(entries);
  };
  // Preserve the program's parts, which are stored as properties of `start`.
  return Object.assign(waiting, start);
}

/** Lists an object's property names, including the methods that it inherits from its classes. */
const listNames = (object: object | null): string[] =>
  object === null || object === Object.prototype
    ? []
    : [
        ...Object.getOwnPropertyNames(object),
        ...listNames(Object.getPrototypeOf(object) as object),
      ];
