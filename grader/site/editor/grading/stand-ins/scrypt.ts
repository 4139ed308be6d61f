/** The engine uses scrypt only to derive seeds from a salt, and the editor never has one. */
export function scrypt(): never {
  throw new Error("Salts aren't supported in the browser.");
}
