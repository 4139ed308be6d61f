import { parse, type Token } from 'acorn';

/**
 * Tells a bundle's code from its comments and strings. If the bundle doesn't parse, for example
 * because of an invalid regular expression, all of it counts as code.
 */
export class BundleSyntax {
  readonly #tokens: Token[] = [];

  constructor(code: string) {
    try {
      parse(code, { ecmaVersion: 'latest', onToken: this.#tokens });
    } catch {
      this.#tokens.length = 0;
    }
  }

  isInIdentifier(offset: number): boolean {
    const token = this.#tokens.find(({ end }) => end > offset);
    return !token || (token.start <= offset && token.type.label === 'name');
  }
}
