/** Computes a job's expected output by running it sequentially. */
import type { App } from '../../../../labs/lab2-mapreduce/apps.ts';
import { outputName, type FileName, type Value } from '../../../../labs/lab2-mapreduce/types.ts';

export type InputTexts = { readonly [input: FileName]: string };

/** The text of each output file, by name. */
export function runSequentially(
  app: App,
  inputs: InputTexts,
  reducers: number,
): ReadonlyMap<FileName, string> {
  const values = new Map<string, Value[]>();
  for (const [input, text] of Object.entries(inputs))
    for (const [key, value] of app.map(input, text)) {
      const known = values.get(key);
      if (known) known.push(value);
      else values.set(key, [value]);
    }
  const files = new Map<FileName, string>();
  for (let i = 0; i < reducers; i++) files.set(outputName(i), '');
  for (const key of [...values.keys()].toSorted()) {
    const name = outputName(app.partition(key, reducers));
    files.set(name, `${files.get(name) ?? ''}${key} ${app.reduce(key, values.get(key) ?? [])}\n`);
  }
  return files;
}
