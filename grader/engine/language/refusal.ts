/** The last sentence of errors about JavaScript features that the simulator lacks. */
export const SEE_LANGUAGE_PAGE = 'See docs/language.md.';

export function throwUnavailable(name: string, advice: string): never {
  throw new TypeError(`${name} is not available in the simulator. ${advice}. ${SEE_LANGUAGE_PAGE}`);
}
