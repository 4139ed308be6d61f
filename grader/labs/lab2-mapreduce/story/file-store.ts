/** The simulated shared file system: a server node that never fails, and the workers' client. */
import type { Env, LifeHandle, Millis, NodeApi, NodeId, Plain } from '#harness';
import type { FileName, Files } from '../../../../labs/lab2-mapreduce/types.ts';
import { assertTexts } from './assert-arguments.ts';

export const FILE_STORE: NodeId = 'files';
/** How long a worker waits for the file store before retrying. */
const RETRY_TIMEOUT: Millis = 200;

/** A file's contents. As with an inode, writes in progress continue after a rename. */
type OpenFile = { text: string; readonly writers: Map<string, NodeId> };
/** Each operation has a unique ID, so that the store executes it only once despite retries. */
type Operation = { readonly operation: string };

/** One half of a write. The first half truncates the file. */
export type WritePart = Operation & {
  readonly name: FileName;
  readonly write: string;
  readonly at: number;
  readonly text: string;
  readonly isLast: boolean;
};

export interface FileProtocol {
  ReadFile(args: { readonly name: FileName }): string | null;
  WriteFile(args: WritePart): null;
  RenameFile(args: Operation & { readonly from: FileName; readonly to: FileName }): boolean;
}

/** Returns the arguments of a `WriteFile` request, or undefined for any other message. */
export function parseWrite(message: Plain): WritePart | undefined {
  const { kind, method, args } = (message ?? {}) as { [name: string]: unknown };
  return kind === 'rpc' && method === 'WriteFile' ? (args as WritePart) : undefined;
}

/** Returns the arguments of a `RenameFile` request, or undefined for any other message. */
export function parseRename(
  message: Plain,
): (Operation & { from: FileName; to: FileName }) | undefined {
  const { kind, method, args } = (message ?? {}) as { [name: string]: unknown };
  return kind === 'rpc' && method === 'RenameFile' ? (args as never) : undefined;
}

/** The data that the rules receive whenever an output file changes. */
export type OutputChange = {
  readonly name: FileName;
  readonly text: string;
  /** The nodes that are still writing to the file. */
  readonly writers: readonly NodeId[];
  readonly by: NodeId;
  readonly how: 'write' | 'rename';
  /** The file's previous name for a rename, or null for a write. */
  readonly from: FileName | null;
};

const isOutput = (name: FileName): boolean => /^out-\d+$/.test(name);

class FileStore {
  readonly #life: LifeHandle;
  readonly #files = new Map<FileName, OpenFile>();
  readonly #writes = new Map<string, OpenFile>();
  readonly #results = new Map<string, unknown>();

  constructor(life: LifeHandle) {
    this.#life = life;
  }

  executeOnce<T>({ operation }: Operation, execute: () => T): T {
    if (!this.#results.has(operation)) this.#results.set(operation, execute());
    return this.#results.get(operation) as T;
  }

  write({ name, write, at, text, isLast }: WritePart, by: NodeId): null {
    const file = this.#writes.get(write) ?? this.#open(name, write, by);
    file.text = file.text.slice(0, at).padEnd(at) + text + file.text.slice(at + text.length);
    if (isLast) file.writers.delete(write);
    this.#reportChange(file, { by, how: 'write', from: null });
    return null;
  }

  #open(name: FileName, write: string, by: NodeId): OpenFile {
    const file: OpenFile = this.#files.get(name) ?? { text: '', writers: new Map() };
    file.text = '';
    file.writers.set(write, by);
    this.#files.set(name, file);
    this.#writes.set(write, file);
    return file;
  }

  rename(from: FileName, to: FileName, by: NodeId): boolean {
    const file = this.#files.get(from);
    if (!file) return false;
    this.#files.delete(from);
    this.#files.set(to, file);
    this.#reportChange(file, { by, how: 'rename', from });
    return true;
  }

  #reportChange(changed: OpenFile, what: Pick<OutputChange, 'by' | 'how' | 'from'>): void {
    for (const [name, file] of this.#files) {
      if (file !== changed || !isOutput(name)) continue;
      const { text } = file;
      const writers = [...file.writers.values()];
      this.#life.probe('output', { name, text, writers, ...what } satisfies OutputChange);
    }
  }
}

export function serveFiles(
  env: Env<FileProtocol>,
  life: LifeHandle,
  inputs: { readonly [input: FileName]: string },
): NodeApi {
  const store = new FileStore(life);
  env.rpc.handle(
    'ReadFile',
    ({ name }) => (Object.hasOwn(inputs, name) ? inputs[name] : null) ?? null,
  );
  env.rpc.handle('WriteFile', (args, from) =>
    store.executeOnce(args, () => store.write(args, from)),
  );
  env.rpc.handle('RenameFile', (args, from) =>
    store.executeOnce(args, () => store.rename(args.from, args.to, from)),
  );
  return {};
}

/** Creates a worker's `files` object, which retries each request until it gets a reply. */
export function createFiles(env: Env<FileProtocol>, life: LifeHandle): Files {
  let operations = 0;
  const nextId = (): string => `${life.node}.${life.life}.${operations++}`;
  const options = { timeout: RETRY_TIMEOUT };
  const retry = async <T>(ask: () => Promise<T | undefined>): Promise<T> => {
    for (;;) {
      const reply = await ask();
      if (reply !== undefined) return reply;
    }
  };
  return Object.freeze({
    async read(name: FileName): Promise<string> {
      assertTexts('files.read', { name });
      const text = await retry(() => env.rpc.call(FILE_STORE, 'ReadFile', { name }, options));
      if (text === null) throw new Error(`there is no input file ${name}`);
      return text;
    },
    async write(name: FileName, text: string): Promise<void> {
      assertTexts('files.write', { name, text });
      const half = Math.ceil(text.length / 2);
      const file = { name, write: nextId() };
      const first = { ...file, operation: nextId(), at: 0, text: text.slice(0, half) };
      const second = { ...file, operation: nextId(), at: half, text: text.slice(half) };
      for (const part of [
        { ...first, isLast: false },
        { ...second, isLast: true },
      ])
        await retry(() => env.rpc.call(FILE_STORE, 'WriteFile', part, options));
    },
    rename(from: FileName, to: FileName): Promise<boolean> {
      assertTexts('files.rename', { from, to });
      const args = { operation: nextId(), from, to };
      return retry(() => env.rpc.call(FILE_STORE, 'RenameFile', args, options));
    },
  });
}
