/** The last sentence of every error about a JavaScript feature that the simulator lacks. */
export const SEE_LANGUAGE_PAGE = 'See docs/language.md.';

export function throwUnavailable(name: string, advice: string): never {
  throw new TypeError(`${name} is not there for a node: ${advice}. ${SEE_LANGUAGE_PAGE}`);
}
