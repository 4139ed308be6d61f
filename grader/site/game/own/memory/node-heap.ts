/** Collects what the probes of add-memory-probes.ts report during one life of a node. */

export type ListVariables = () => (readonly [name: string, read: () => unknown])[];

/** The variables of one call or block, or the private fields that one class gives an object. */
export type Scope = {
  readonly name: string;
  readonly isBlock?: boolean;
  readonly outer?: Scope | undefined;
  readonly list: ListVariables;
};

export const isObject = (value: unknown): value is object =>
  typeof value === 'function' || (typeof value === 'object' && value !== null);

export class NodeHeap {
  /** What the course's code holds on to: handlers, and the results of `createRaft` and the like. */
  readonly roots = new Set<object>();
  /** The scopes that are waiting for a promise, oldest first. */
  readonly waiting = new Set<{ readonly scope: Scope }>();
  /** The top-level variables, by file. */
  readonly globals = new Map<string, ListVariables[]>();
  /** Those that are declared with `const`. */
  readonly constants: ListVariables[] = [];
  /** The classes, by name, for their static fields. */
  readonly classes = new Map<string, object>();
  /** An object's private fields, from its base class down. */
  readonly instances = new WeakMap<object, Scope[]>();
  readonly closures = new WeakMap<object, Scope | undefined>();

  addRoot<T>(value: T): T {
    if (isObject(value)) this.roots.add(value);
    return value;
  }

  addGlobals(file: string, list: ListVariables, isConstant: boolean): void {
    if (isConstant) this.constants.push(list);
    else this.globals.set(file, [...(this.globals.get(file) ?? []), list]);
  }

  addInstance(instance: object, fields: Scope): void {
    this.instances.set(instance, [...(this.instances.get(instance) ?? []), fields]);
  }

  addClass(constructor: object, fields: Scope): void {
    this.addInstance(constructor, fields);
    this.classes.set(fields.name, constructor);
  }

  addClosure<T>(scope: Scope | undefined, closure: T): T {
    if (typeof closure === 'function') this.closures.set(closure, scope);
    return closure;
  }

  addMethods(scope: Scope | undefined, keys: readonly string[], owner: object): object {
    for (const key of keys) {
      const { value, get } = Object.getOwnPropertyDescriptor(owner, key) ?? {};
      this.addClosure(scope, value ?? get);
    }
    return owner;
  }

  /** Counts a scope as waiting until the returned function is called. */
  enter(scope: Scope): () => void {
    const wait = { scope };
    this.waiting.add(wait);
    return () => void this.waiting.delete(wait);
  }

  /** Wraps a callback for `then`, whose scope is waiting until it runs. */
  addContinuation(scope: Scope, callback: (...args: unknown[]) => unknown): typeof callback {
    const leave = this.enter(scope);
    return function (this: unknown, ...args) {
      leave();
      return Reflect.apply(callback, this, args);
    };
  }
}
