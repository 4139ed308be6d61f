const ORDINARY = /^(?!null$|undefined$|false$)[a-z]\w+(?: \w+)*$/;

/** Formats the name of an account, payment or intent, quoting it if it's unusual. */
export const formatName = (name: string): string =>
  ORDINARY.test(name) ? name : JSON.stringify(name);
