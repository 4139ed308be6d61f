/** Validates the arguments to `files` and `job` methods, so errors point to the student's code. */

const describeType = (value: unknown): string =>
  value === null ? 'null' : Array.isArray(value) ? 'an array' : typeof value;

/** @throws TypeError for the first argument that is not a string */
export function assertTexts(call: string, args: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(args))
    if (typeof value !== 'string')
      throw new TypeError(`${call} wants a string for \`${name}\`, not ${describeType(value)}`);
}

/** @throws TypeError if `values` is not an array */
export function assertValues(values: unknown): void {
  if (!Array.isArray(values))
    throw new TypeError(`job.reduce wants an array for \`values\`, not ${describeType(values)}`);
}
