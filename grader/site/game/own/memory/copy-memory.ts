/**
 * Copies what a node can still reach, as a tree. Like a garbage collector, it starts from the
 * roots, so a replaced object or a finished call disappears. It runs none of the program's code.
 */
import { isObject, type ListVariables, type NodeHeap, type Scope } from './node-heap.ts';
import {
  createLeaf,
  formatValue,
  readBuiltIn,
  readField,
  readFields,
  type Contents,
  type Entry,
} from './read-contents.ts';

/** A named value, as it was after a move. */
export type Copy = {
  readonly name: string;
  /** The value itself, only for comparing. */
  readonly value: unknown;
  kind: Contents['kind'];
  label: string;
  skipped: number;
  children: Copy[];
  /** Where the tree has this object's contents, if not here. */
  original?: Copy;
  /** Caches the value's one-line form. */
  text?: string;
  /** Whether the value is only of interest if it leads to data, as for a function. */
  isCode?: boolean;
  /** Whether this is a group that rarely holds state. */
  isMinor?: boolean;
};

/** Limits on one snapshot. The values nearest to a root are copied first. */
const MAX_VALUES = 2000;
const MAX_DEPTH = 12;
const MAX_CALLS_PER_FUNCTION = 4;

const createCopy = (name: string, value: unknown): Copy => ({
  name,
  value,
  kind: 'leaf',
  label: isObject(value) ? '…' : formatValue(value),
  skipped: 0,
  children: [],
});

const readVariables = (list: ListVariables): Entry[] =>
  list().flatMap(([name, read]): Entry[] => {
    try {
      const value = read();
      return name === 'this' && (!isObject(value) || isGlobalObject(value)) ? [] : [[name, value]];
    } catch {
      return []; // The variable isn't initialized yet.
    }
  });

const isGlobalObject = (value: object): boolean => readField(value, 'globalThis') === value;

/** Unlike a function's `prototype`, that of a class is read-only. */
function isClassInstance(value: object): boolean {
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype === null || prototype === Object.prototype) return false;
  const constructor = readField(prototype, 'constructor');
  return (
    isObject(constructor) && !Object.getOwnPropertyDescriptor(constructor, 'prototype')?.writable
  );
}

/** Whether a field says anything. Call it once the field's own children are pruned. */
const hasData = (copy: Copy): boolean => !(copy.original ?? copy).isCode;

/** Removes the fields that lead only to functions or to the course's objects. */
function prune(copy: Copy): void {
  const { kind, children } = copy;
  if (kind !== 'object' || children.length === 0) return;
  copy.children = children.filter(hasData);
  copy.isCode = copy.children.length === 0;
}

class Snapshot {
  readonly groups: Copy[] = [];
  readonly #heap: NodeHeap;
  readonly #env: object;
  readonly #copies = new Map<object, Copy>();
  readonly #scopes = new Set<Scope>();
  #unread: Copy[] = [];
  #count = 0;

  constructor(heap: NodeHeap, env: object) {
    this.#heap = heap;
    this.#env = env;
  }

  /** Lists a scope and those around it, outermost first, unless the tree has them already. */
  #claim(scope: Scope | undefined): Scope[] {
    if (!scope || this.#scopes.has(scope)) return [];
    this.#scopes.add(scope);
    return [...this.#claim(scope.outer), scope];
  }

  /** Claims the scopes that a function, or an object's methods, close over. */
  #claimClosures(value: object, fields: readonly Entry[]): Scope[] {
    const { closures, instances } = this.#heap;
    const functions = [value, ...fields.map(([, field]) => field)].filter(isObject);
    return [
      ...functions.flatMap((closure) => this.#claim(closures.get(closure))),
      ...(instances.get(value) ?? []).flatMap(({ outer }) => this.#claim(outer)),
    ];
  }

  #fill(copy: Copy, { kind, label, entries, skipped }: Contents): Copy {
    const children = entries.map(([name, value]) => createCopy(name, value));
    this.#count += children.length;
    this.#unread.push(...children);
    return Object.assign(copy, { kind, label, skipped, children });
  }

  /** Returns undefined for an instance of one of the course's classes. */
  #readObject(value: object): Contents | undefined {
    const classes = this.#heap.instances.get(value);
    const builtIn = readBuiltIn(value);
    if (builtIn && !classes) return builtIn;
    if (!classes && typeof value === 'object' && isClassInstance(value)) return undefined;

    const own = readFields(value);
    const isEnv = readField(value, 'spawn') === readField(this.#env, 'spawn');
    const fields = own.entries.filter(([name]) =>
      isEnv ? !Object.hasOwn(this.#env, name) : builtIn?.kind !== 'list' || !/^\d/.test(name),
    );
    if (isEnv && fields.length === 0) return undefined;

    const scopes = [...(classes ?? []), ...this.#claimClosures(value, fields)];
    const hidden = scopes.flatMap(({ list }) => readVariables(list));
    const entries = [
      ...fields,
      ...hidden.filter(([name, held]) => name !== 'this' || held !== value),
      ...(builtIn?.entries ?? []),
    ];
    const label = classes?.at(-1)?.name ?? (typeof value === 'function' ? 'a function' : '');
    return { kind: 'object', label, entries, skipped: (builtIn ?? own).skipped };
  }

  #read(copy: Copy): void {
    const { value } = copy;
    if (!isObject(value)) return;
    const original = this.#copies.get(value);
    if (original) return void (copy.original = original);
    if (this.#count > MAX_VALUES) return void (copy.isCode = typeof value === 'function');

    this.#copies.set(value, copy);
    const contents = this.#readObject(value);
    this.#fill(copy, contents ?? createLeaf('{…}'));
    copy.isCode = !contents || typeof value === 'function';
  }

  addGroup(name: string, identity: unknown, entries: readonly Entry[]): Copy {
    const contents = { kind: 'object', label: '', entries, skipped: 0 } as const;
    const group = this.#fill(createCopy(name, identity), contents);
    this.groups.push(group);
    return group;
  }

  /** Adds a group for each call among these scopes, and one for each `this` in them. */
  #addScopes(scopes: readonly Scope[]): void {
    const calls: { readonly scope: Scope; readonly entries: Entry[] }[] = [];
    for (const scope of scopes) {
      if (!scope.isBlock || calls.length === 0) calls.push({ scope, entries: [] });
      for (const [name, value] of readVariables(scope.list))
        if (name === 'this') this.addRoot(value as object);
        else calls.at(-1)?.entries.push([name, value]);
    }
    for (const { scope, entries } of calls) this.addGroup(scope.name, scope, entries);
  }

  addRoot(value: object, prefix = ''): void {
    this.#addScopes(this.#claimClosures(value, readFields(value).entries));
    if (this.#copies.has(value)) return;
    const name = this.#heap.instances.get(value)?.at(-1)?.name ?? 'an object';
    const group = createCopy(prefix + name, value);
    this.#read(group);
    this.groups.push(group);
  }

  /** Adds the latest waiting calls of each function. */
  addWaitingCalls(): void {
    const byName = new Map<string, Scope[]>();
    const scopes = new Set([...this.#heap.waiting].map(({ scope }) => scope));
    // A call counts once, through its innermost block.
    for (const { scope } of this.#heap.waiting)
      if (scope.isBlock && scope.outer) scopes.delete(scope.outer);
    for (const scope of scopes)
      byName.set(
        scope.name,
        [...(byName.get(scope.name) ?? []), scope].slice(-MAX_CALLS_PER_FUNCTION),
      );
    for (const scope of [...byName.values()].flat()) this.#addScopes(this.#claim(scope));
  }

  /** Copies everything below the groups so far, level by level. */
  readAll(): void {
    for (let depth = 0; depth < MAX_DEPTH; depth++)
      for (const copy of this.#unread.splice(0)) this.#read(copy);
    this.#unread = [];
  }

  /** Returns the groups that have anything of their own to show. */
  finish(): Copy[] {
    const copies = [...this.#copies.values()].toReversed();
    // The second round is for aliases of the objects that the first one emptied.
    for (const copy of [...copies, ...copies, ...this.groups]) prune(copy);
    return this.groups.filter(({ children }) => children.some(({ original }) => !original));
  }
}

/** Returns the node's variables, grouped by the object, call or file that holds them. */
export function copyMemory(
  heap: NodeHeap,
  env: object,
): { readonly lasting: Copy[]; readonly waiting: Copy[] } {
  const snapshot = new Snapshot(heap, env);
  for (const root of heap.roots) snapshot.addRoot(root);
  for (const constructor of heap.classes.values()) snapshot.addRoot(constructor, 'class ');
  for (const [file, declarations] of heap.globals)
    snapshot.addGroup(
      file.slice(file.lastIndexOf('/') + 1),
      file,
      declarations.flatMap(readVariables),
    );
  snapshot.readAll();

  // Most of these never change, so they come last. Only an object can.
  const constants = heap.constants.flatMap(readVariables).filter(([, value]) => isObject(value));
  snapshot.addGroup('top-level const', heap.constants, constants).isMinor = true;
  snapshot.readAll();
  const lasting = new Set(snapshot.groups);

  snapshot.addWaitingCalls();
  snapshot.readAll();
  const groups = snapshot.finish();
  return {
    lasting: groups.filter((group) => lasting.has(group)),
    waiting: groups.filter((group) => !lasting.has(group)),
  };
}

export function copyDisk(cells: object, heap: NodeHeap, env: object): Copy[] {
  const snapshot = new Snapshot(heap, env);
  const disk = snapshot.addGroup('', cells, Object.entries(cells));
  snapshot.readAll();
  return disk.children;
}
