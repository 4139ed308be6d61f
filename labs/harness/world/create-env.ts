import { deferred } from '../deferred.ts';
import type { Disk, Env, Millis, Net, NodeId, Plain } from '../env.ts';
import {
  describeMisuse,
  MAX_LINE_LENGTH,
  packCells,
  packDatagram,
  packDetails,
  packMessage,
  type PackedCells,
} from './env-arguments.ts';
import { cutText } from '../data/format-value.ts';
import type { PackedValue } from '../data/plain.ts';
import { createRpc, isRpcMessage, type RpcHost } from '../rpc.ts';
import type { Cells } from './trace.ts';

export type Receiver = (message: unknown, from: NodeId) => void;

/**
 * The backend of an `Env`, implemented by both the simulator and the real runtime. `createEnv`
 * validates all arguments before passing them on.
 */
export type EnvHost = Omit<RpcHost, 'send' | 'receive' | 'reportUnhandled'> & {
  readonly id: NodeId;
  now(): Millis;
  random(): number;
  onSleep?(ms: Millis): void;
  onWake?(ms: Millis): void;
  /** Calls `step` after the node has been busy for `ms`. */
  work(ms: Millis, step: () => void): void;
  send(to: NodeId, packed: PackedValue): void;
  addReceiver(receiver: Receiver): void;
  /** Adds a line of output to the trace. */
  say(text: string, details?: Plain): void;
  load(cell: string): Plain | undefined; // A *cell* is a key on the node's disk.
  save(cells: PackedCells): void;
};

/** Validates a duration. As in `setTimeout`, a negative duration counts as 0. */
const readMillis = (name: string, ms: unknown, what = 'a number of milliseconds'): Millis => {
  if (typeof ms !== 'number' || Number.isNaN(ms))
    throw new RangeError(describeMisuse(name, what, ms));
  return Math.max(0, ms);
};

/** @param sender the function to name in errors */
function createNet(host: EnvHost, sender: string, check: (message: unknown) => PackedValue): Net {
  return Object.freeze({
    send: (to: NodeId, message: unknown): void => {
      if (typeof to !== 'string')
        throw new TypeError(describeMisuse(sender, 'a node ID as its first argument', to));
      host.send(to, check(message));
    },
    receive: (receiver: Receiver): void => {
      if (typeof receiver !== 'function')
        throw new TypeError(describeMisuse('net.receive', 'a function', receiver));
      // Hide RPC messages, whose global call IDs would leak information about other nodes.
      host.addReceiver((message, from) =>
        isRpcMessage(message) ? undefined : receiver(message, from),
      );
    },
  });
}

function createDisk(host: EnvHost): Disk<Cells> {
  return Object.freeze({
    load: (cell: string) => host.load(cell),
    save: (cells: object) => host.save(packCells(cells)),
  });
}

/** A wrong call fails the run like a task that throws, so the caller can't catch the error. */
function spawn(host: EnvHost, name: unknown, task: () => Promise<void>): void {
  if (typeof task === 'function')
    return host.runGuarded(`task ${String(name).slice(0, 100)}`, task);
  const example = "as in env.spawn('timer', () => loop())";
  const error = new TypeError(
    typeof name === 'string'
      ? describeMisuse('spawn', `a function after the name, ${example}`, task)
      : describeMisuse('spawn', `a name first, ${example}`, name),
  );
  host.runGuarded('env.spawn', () => {
    throw error;
  });
}

/** Creates a node's `Env`. It is frozen so that untrusted code can't use it to share state. */
export function createEnv(host: EnvHost): Env<never, never> {
  const wait = (begin: (resolve: () => void) => void): Promise<void> => {
    const { promise, resolve } = deferred<void>();
    begin(resolve);
    return promise;
  };
  const rpc = createRpc({
    send: createNet(host, 'rpc.call', packMessage).send,
    receive: (receiver) => host.addReceiver(receiver),
    schedule: (ms, act) =>
      host.schedule(readMillis('rpc.call', ms, 'a timeout in milliseconds'), act),
    runGuarded: (where, body) => host.runGuarded(where, body),
    nextCallNumber: () => host.nextCallNumber(),
    onCallOpened: (call) => host.onCallOpened(call),
    onCallClosed: (call) => host.onCallClosed(call),
    deliveryNumber: () => host.deliveryNumber(),
    reportUnhandled: (method, from) => host.say(`no handler for ${method}, called by ${from}`),
  });
  return Object.freeze({
    id: host.id,
    now: (): Millis => host.now(),
    sleep: (ms: Millis) =>
      wait((resolve) => {
        const duration = readMillis('sleep', ms);
        host.schedule(duration, () => {
          host.onWake?.(duration);
          resolve();
        });
        host.onSleep?.(duration);
      }),
    random: (): number => host.random(),
    spawn: (name: string, task: () => Promise<void>): void => spawn(host, name, task),
    trace: (event: string, details?: object): void => {
      const copy = details === undefined ? undefined : packDetails(details);
      // Convert to a string now, so that a custom `toString` can't run later.
      host.say(cutText(String(event), MAX_LINE_LENGTH), copy);
    },
    work: (ms: Millis) => wait((resolve) => host.work(readMillis('work', ms), resolve)),
    net: createNet(host, 'net.send', packDatagram),
    rpc,
    disk: createDisk(host),
  }) as unknown as Env<never, never>;
}
