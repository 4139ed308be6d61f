/**
 * Keeps a test's fake timers and stubbed globals away from the bundler and the simulator, which run
 * in the test's process.
 */

/** A property of an object, as it was at some time. */
type Property = {
  readonly owner: object;
  readonly name: string;
  readonly descriptor: PropertyDescriptor;
};

type State = {
  readonly real: readonly Property[];
  /** The test's replacements, while they are set aside. */
  readonly stubs: Property[];
  activeCalls: number;
};

/** The state is global, because `vi.resetModules` gives a test its own copy of this module. */
const STATE: unique symbol = /* @__PURE__ */ Symbol.for('partial-failure.real-globals');
const shared = globalThis as { [STATE]?: State };

function readProperty(owner: object, name: string): Property[] {
  const descriptor = Object.getOwnPropertyDescriptor(owner, name);
  return descriptor ? [{ owner, name, descriptor }] : [];
}

function writeProperty({ owner, name, descriptor }: Property): void {
  Reflect.defineProperty(owner, name, descriptor);
}

/** Records the globals for `withRealGlobals`. Call it after the polyfills and before any test. */
export function recordRealGlobals(): void {
  // A test may replace `console` to read what its scenario prints. Underscores mark vitest's state.
  const names = Object.getOwnPropertyNames(globalThis).filter(
    (name) => !/^(console$|_)/.test(name),
  );
  const real = names.flatMap((name) => readProperty(globalThis, name));
  real.push(...readProperty(process, 'nextTick'));
  shared[STATE] ??= { real, stubs: [], activeCalls: 0 };
}

function setStubsAside({ real, stubs }: State): void {
  for (const property of real) {
    const [current] = readProperty(property.owner, property.name);
    const { value, get } = property.descriptor;
    if (!current || (Object.is(current.descriptor.value, value) && current.descriptor.get === get))
      continue;
    stubs.push(current);
    writeProperty(property);
  }
}

/** Runs `work` with the recorded globals, and then puts the test's replacements back. */
export async function withRealGlobals<T>(work: () => Promise<T>): Promise<T> {
  const state = shared[STATE];
  if (!state) return work();
  setStubsAside(state);
  state.activeCalls++;
  try {
    return await work();
  } finally {
    if (--state.activeCalls === 0) state.stubs.splice(0).forEach(writeProperty);
  }
}
