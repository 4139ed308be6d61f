/** Runs on the nodes, around a program of any lab: it is bundled, and imports only types. */
import type { Env, Millis } from '#harness';

export type Wait = {
  /** At the start of each life, in each call of the application, or before each request. */
  readonly place: 'start' | 'call' | 'message';
  /** `work` stalls the whole node. `sleep` delays only what waits for it. */
  readonly kind: 'work' | 'sleep';
  readonly ms: Millis;
};

type AnyFunction = (...args: unknown[]) => unknown;
type AnyEnv = Env<Record<string, (args: unknown) => unknown>>;
type Start = (env: AnyEnv, config: unknown) => object;
/** Is given a function, and returns one that waits first. */
type Delay = <F extends (...args: never[]) => unknown>(act: F) => F;

const delayBy = (wait: () => Promise<void> | undefined): Delay =>
  ((act: AnyFunction) =>
    (...args: unknown[]) =>
      wait()?.then(() => act(...args)) ?? act(...args)) as Delay;

/** What waits before calls, and before messages that arrive and leave. */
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

/** In Labs 4 and 5. It runs no code of the program, so no program can wait in it. */
const GIVEN_CALL = 'ask';

const noDelay: Delay = (act) => act;

/** @param asyncCalls the functions that return a promise: only those can sleep */
export function addWait(start: Start, wait: Wait, asyncCalls: readonly string[]): Start {
  const waiting: Start = (env, config) => {
    const { call = noDelay, message = noDelay, send = noDelay } = createDelays(env, wait);
    const net: AnyEnv['net'] = {
      send: send(env.net.send),
      // As with `env.rpc`, a reply does not wait: a client that ignores one breaks a rule for that.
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
  // `start` also carries the parts of the program.
  return Object.assign(waiting, start);
}

/** The functions of an instance are members of its classes. */
const listNames = (object: object | null): string[] =>
  object === null || object === Object.prototype
    ? []
    : [
        ...Object.getOwnPropertyNames(object),
        ...listNames(Object.getPrototypeOf(object) as object),
      ];
