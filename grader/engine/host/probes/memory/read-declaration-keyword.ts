import { tokenizer, type Token } from 'acorn';

const KEYWORDS = new Set(['const', 'let', 'var']);

/**
 * Returns `const`, `let` or `var` if source code begins with a declaration of variables. The
 * bundle's syntax tree has lost the keyword, so this reads the source's first tokens.
 */
export function readDeclarationKeyword(source: string): string | undefined {
  const tokens = tokenizer(source, { ecmaVersion: 'latest' });
  const readWord = ({ start, end }: Token = tokens.getToken()): string => source.slice(start, end);
  try {
    const first = readWord();
    const keyword = first === 'export' ? readWord() : first;
    return KEYWORDS.has(keyword) && readWord() !== 'enum' ? keyword : undefined;
  } catch {
    // The code begins with something that only TypeScript has, such as a decorator.
    return undefined;
  }
}
