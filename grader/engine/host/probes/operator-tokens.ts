import { tokTypes, type Token } from 'acorn';

const OPERATORS = new Set([tokTypes.arrow, tokTypes.relational, tokTypes.equality]);

/** Finds the arrows and comparison operators, whose positions the syntax tree leaves out. */
export class OperatorTokens {
  /** By each position at which the following operand may begin, with or without parentheses. */
  readonly #byOperand = new Map<number, Token>();
  #last: Token | undefined;

  /** The parser's `onToken`. */
  readonly add = (token: Token): void => {
    if (this.#last) this.#byOperand.set(token.start, this.#last);
    if (token.type !== tokTypes.parenL) this.#last = OPERATORS.has(token.type) ? token : undefined;
  };

  /** Returns the operator before an arrow function's body, or a comparison's right side. */
  findBefore({ start }: { readonly start: number }): Token {
    return this.#byOperand.get(start) as Token;
  }
}
