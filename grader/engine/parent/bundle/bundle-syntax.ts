import { parse, type Comment, type Token } from 'acorn';

/**
 * Tells a bundle's code from its comments and strings. If the bundle doesn't parse, for example
 * because of an invalid regular expression, all of it counts as code.
 */
export class BundleSyntax {
  /** The code with spaces in place of its comments, so that the source map still fits. */
  readonly uncommented: string;
  readonly #tokens: Token[] = [];

  constructor(code: string) {
    const comments: Comment[] = [];
    try {
      parse(code, { ecmaVersion: 'latest', onToken: this.#tokens, onComment: comments });
    } catch {
      this.#tokens.length = 0;
      comments.length = 0;
    }

    let blanked = '';
    for (const { start, end } of comments)
      blanked += code.slice(blanked.length, start) + code.slice(start, end).replaceAll(/./g, ' ');
    this.uncommented = blanked + code.slice(blanked.length);
  }

  isInIdentifier(offset: number): boolean {
    const token = this.#tokens.find(({ end }) => end > offset);
    return !token || (token.start <= offset && token.type.label === 'name');
  }
}
