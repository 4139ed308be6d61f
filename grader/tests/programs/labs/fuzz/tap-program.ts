/** Wraps a correct program so that a test can alter any value that it emits. */
import type { NodeProgram } from '../../../../kit/lab-kit.ts';

/** Receives each value with its channel, such as `save`, and returns the value to pass on. */
export type Tap = (channel: string, value: unknown) => unknown;

type AnyFunction = (...args: unknown[]) => unknown;
type Members = Readonly<Record<string, unknown>>;
type TappedEnv = Members & Readonly<Record<'net' | 'rpc' | 'disk', Record<string, AnyFunction>>>;

const tapResult = (tap: Tap, channel: string, result: unknown): unknown =>
  result instanceof Promise ? result.then((value) => tap(channel, value)) : tap(channel, result);

const mapFunctions = (members: Members, wrap: (one: AnyFunction, name: string) => AnyFunction) =>
  Object.fromEntries(
    Object.entries(members).map(([name, one]) => [
      name,
      typeof one === 'function' ? wrap(one as AnyFunction, name) : one,
    ]),
  );

function tapEnv({ net, rpc, disk, ...env }: TappedEnv, tap: Tap): Members {
  return {
    ...env,
    net: {
      ...net,
      send: (to: string, message: unknown) => net['send']?.(to, tap('send', message)),
    },
    rpc: {
      call: (to: string, method: string, args: unknown, options: unknown) =>
        rpc['call']?.(to, method, tap(`${method} request`, args), options),
      handle: (method: string, handler: AnyFunction) =>
        rpc['handle']?.(method, (...args: unknown[]) =>
          tapResult(tap, `${method} reply`, handler(...args)),
        ),
    },
    disk: { ...disk, save: (cells: unknown) => disk['save']?.(tap('save', cells)) },
  };
}

/** Taps the callbacks in a node's configuration, such as `applied` or `files.write`. */
function tapConfig(config: Members, tap: Tap): Members {
  const wrap = (one: AnyFunction, name: string): AnyFunction => {
    return (...args) => one(...args.map((arg, i) => tap(`${name} argument ${i}`, arg)));
  };
  const tapMember = (member: unknown): unknown =>
    Object.values(member ?? {}).some((one) => typeof one === 'function')
      ? mapFunctions(member as Members, wrap)
      : member;
  const members = Object.entries(config).map(([name, one]) => [name, tapMember(one)] as const);
  return mapFunctions(Object.fromEntries(members), wrap);
}

/**
 * Copies a node's API into a plain object. It also binds and copies the prototype's methods, since
 * `start` may return a class instance.
 */
function bindMethods(api: Members): Members {
  const prototype = Object.getPrototypeOf(api) as object;
  const names = prototype === Object.prototype ? [] : Object.getOwnPropertyNames(prototype);
  const methods = names.map((name) => [name, (api[name] as AnyFunction).bind(api)] as const);
  return { ...api, ...Object.fromEntries(methods) };
}

export function tapProgram(program: NodeProgram, tap: Tap): NodeProgram {
  return (life) => {
    const exported = program(life);
    const start = (env: TappedEnv, config: Members): Members => {
      const api = exported.start(tapEnv(env, tap) as never, tapConfig(config, tap) as never);
      return mapFunctions(bindMethods(api as Members), (one, name) => {
        return (...args) => tapResult(tap, `${name} result`, one(...args));
      });
    };
    // Keep the program's parts, which are properties of `start`.
    return { ...exported, start: Object.assign(start, exported.start) };
  };
}
