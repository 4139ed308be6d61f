/** Reduces a load error to its location and first message, without the path or code excerpt. */
export function describeLoadError({ message, name, stack = '' }: Error, file: string): string {
  const [first = '', second] = message.split('\n');
  // esbuild's format: `file.ts:12:3: ERROR: message`.
  const position = /:(\d+):(\d+): ERROR: (.*)$/.exec(second ?? '');
  if (position) return `line ${position[1]}, column ${position[2]}: ${position[3]}`;
  const line = new RegExp(`/${file}:(\\d+)`).exec(stack)?.[1];
  return `${line === undefined ? '' : `line ${line}: `}${name}: ${first}`;
}
