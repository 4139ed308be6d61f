/** Replaces `node:util` for assertion messages, whose only control sequences are colors. */
export const stripVTControlCharacters = (text: string): string =>
  // oxlint-disable-next-line no-control-regex -- a color starts with the escape character
  text.replaceAll(/\u001B\[[\d;]*m/g, '');
