/**
 * A no-op replacement for zod, which would otherwise make up a third of the script. The browser
 * imports modules that define schemas, but has no files or child process messages to validate.
 */
export const inert: unknown = new Proxy(() => {}, {
  apply: () => inert,
  get(_, name) {
    if (/^(safeP|p)arse/.test(String(name))) throw new Error('a page has no schemas');
    return inert;
  },
});
