/**
 * Undoes renaming by a browser, platform or editor. `Client.ts`, `client-1.ts`, `client (1).ts`,
 * `client copy.ts` and `client.ts.txt` all become `client.ts`.
 */
export const findOriginalName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/(?<=\.[cm]?[jt]s)\.txt$/, '')
    .replace(/([-_ ]\d{1,3}| ?\(\d{1,3}\)|( -)? copy){1,4}(?=\.[cm]?[jt]s$)/, '');
