/**
 * Removes the open tests, plays and worked example from an assignment's file table, since the
 * editor omits them.
 */
import { copyToken } from '../../edit-tokens.ts';
import type { Token } from '../../../publish/markdown.ts';
import { isTestOrPlay } from '../work/file-names.ts';

/** Matches the last clause of "Don't change the given files, except for the plays." */
const EXCEPTION = /, except for [^]*the plays\.$/;

function cutException(text: Token): Token {
  const words = text.children ?? [];
  const last = words.findLastIndex(({ content }) => content.includes(', except for'));
  const word = words[last];
  if (!word || !EXCEPTION.test(text.content)) return text;
  const end = copyToken(word, { content: word.content.replace(/, except for.*/, '.') });
  return copyToken(text, { children: [...words.slice(0, last), end] });
}

const namesAbsentFiles = (cell: Token | undefined): boolean =>
  cell?.content.split(', ').every((name) => isTestOrPlay(name.replaceAll('`', ''))) ?? false;

export function leaveOutAbsentFiles(tokens: readonly Token[]): Token[] {
  let isInAbsentRow = false;
  return tokens.flatMap((token, i) => {
    // The first cell's text is two tokens ahead: `tr_open`, `td_open`, `inline`.
    if (token.type === 'tr_open') isInAbsentRow = namesAbsentFiles(tokens[i + 2]);
    if (!isInAbsentRow) return cutException(token);
    isInAbsentRow = token.type !== 'tr_close';
    return [];
  });
}
