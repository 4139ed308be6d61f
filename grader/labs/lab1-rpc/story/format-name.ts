const ORDINARY = /^(?!null$|undefined$|false$)[a-z]\w+(?: \w+)*$/;

/** The name of an account, a payment or an intent; in quotes, unless it is an ordinary word. */
export const formatName = (name: string): string =>
  ORDINARY.test(name) ? name : JSON.stringify(name);
