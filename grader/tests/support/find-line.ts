/** Returns the number of the first line that contains `wanted`. @throws if there is none */
export function findLine(text: string, wanted: string): number {
  const index = text.split('\n').findIndex((line) => line.includes(wanted));
  if (index < 0) throw new Error(`No line contains \`${wanted}\`.`);
  return index + 1;
}
