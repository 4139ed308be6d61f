/** Maps each deprecated name to its current name. */
type Names<T> = { readonly [former: string]: keyof T };

/** The members of `T` under their deprecated names. */
export type Aliases<T, N> = { [Former in keyof N]: T[N[Former] & keyof T] };

/**
 * Adds a getter for each deprecated name that returns the renamed member. Assigning to an alias
 * creates an own property, so subclasses can still use the name for something else.
 */
export function addAliases<T extends object, const N extends Names<T>>(
  target: T,
  names: N,
): T & Aliases<T, N> {
  for (const [former, current] of Object.entries(names)) {
    if (Object.hasOwn(target, former)) continue;
    Object.defineProperty(target, former, {
      configurable: true,
      get(this: T) {
        return this[current];
      },
      set(this: T, value: unknown) {
        const descriptor = { value, writable: true, enumerable: true, configurable: true };
        Object.defineProperty(this, former, descriptor);
      },
    });
  }
  return target as T & Aliases<T, N>;
}
