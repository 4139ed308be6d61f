/**
 * Helpers for editing Markdown tokens. The original tokens are never modified, because the same
 * page may be rendered more than once.
 */
import type { Html } from './html.ts';
import type { Token } from '../publish/markdown.ts';

export const copyToken = (token: Token, changes: Partial<Token> = {}): Token =>
  Object.assign(Object.create(Object.getPrototypeOf(token) as object) as Token, token, {
    attrs: structuredClone(token.attrs),
    ...changes,
  });

/** The token type for HTML that is output verbatim, because its links are already resolved. */
export const RAW_HTML = 'finished_html';

export const createRawHtml = (beside: Token, { text }: Html): Token =>
  copyToken(beside, { type: RAW_HTML, content: text, children: null });

/**
 * Applies `edit` to every inline token outside headings and links.
 * @param edit receives the token, its preceding siblings and its parent. Returns replacement
 * tokens, or undefined to keep the token
 */
export function editInlineTokens(
  tokens: readonly Token[],
  edit: (word: Token, before: readonly Token[], text: Token) => readonly Token[] | undefined,
): Token[] {
  return tokens.map((text, index) => {
    if (!text.children || tokens[index - 1]?.type === 'heading_open') return text;
    const children = text.children.flatMap((word, place, all) => {
      const before = all.slice(0, place);
      return (isInside(before, 'link') ? undefined : edit(word, before, text)) ?? word;
    });
    return copyToken(text, { children });
  });
}

export const isInside = (before: readonly Token[], mark: 'link' | 'strong'): boolean =>
  before.findLast(({ type }) => type.startsWith(`${mark}_`))?.type === `${mark}_open`;

/** Replaces each match in a text token with HTML, except where `render` returns undefined. */
export function replaceMatches(
  word: Token,
  pattern: RegExp,
  render: (match: string) => Html | undefined,
): Token[] {
  const pieces: Token[] = [];
  let done = 0;
  for (const { 0: match, index } of word.content.matchAll(pattern)) {
    const rendered = render(match);
    if (!rendered) continue;
    pieces.push(
      copyToken(word, { content: word.content.slice(done, index) }),
      createRawHtml(word, rendered),
    );
    done = index + match.length;
  }
  return [...pieces, copyToken(word, { content: word.content.slice(done) })];
}
