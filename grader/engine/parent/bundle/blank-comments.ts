import { parse, type Comment } from 'acorn';

/**
 * Replaces the comments that the bundler kept with spaces, so that the source map still fits.
 * A bundle that doesn't parse is returned unchanged.
 */
export function blankComments(code: string): string {
  const comments: Comment[] = [];
  try {
    parse(code, { ecmaVersion: 'latest', onComment: comments });
  } catch {
    return code;
  }

  let blanked = '';
  for (const { start, end } of comments)
    blanked += code.slice(blanked.length, start) + code.slice(start, end).replaceAll(/./g, ' ');
  return blanked + code.slice(blanked.length);
}
