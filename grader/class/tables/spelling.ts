/** Normalizes IDs and names, so that different spellings compare equal. */

/** Strips formatting added by platforms and spreadsheets: `#ada`, `="007"`, `4,101`, `4101.0`. */
export function normalizeId(id: string): string {
  const bare = id
    .trim()
    .normalize('NFKC')
    .toLowerCase()
    .replace(/^="(.*)"$/, '$1')
    .replace(/^['#@]+/, '');
  if (!/^\d+([.,]0{1,2})?$|^\d{1,3}([,. ']\d{3})+([.,]0{1,2})?$/.test(bare)) return bare;
  return bare
    .replace(/[.,]0{1,2}$/, '')
    .replaceAll(/\D/g, '')
    .replace(/^0+(?=\d)/, '');
}

/** Splits text into lowercase words. Keeps accents, but drops apostrophes as some platforms do. */
export const splitWords = (text: string): string[] =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/['’`]/g, '')
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** Strips Latin, Greek and Cyrillic accents only. In other scripts, combining marks are letters. */
export const dropAccents = (word: string): string =>
  word.normalize('NFD').replaceAll(/[\u0300-\u036F]/g, '');

export const splitPlainWords = (text: string): string[] => splitWords(text).map(dropAccents);

/** Normalizes a group name, keeping symbols that are valid in file names: `C++` isn't `C#`. */
export const normalizeGroup = (name: string): string =>
  [...splitPlainWords(name), ...(name.match(/[+#!$%@=~^\p{So}]/gu) ?? [])].join(' ');

/** Splits a name into words, first name first, even if it's written as `Lovelace, Ada`. */
export const splitName = (name: string): string[] =>
  splitWords(name.split(',').toReversed().join(' '));
