import path from 'node:path';
import { createTestFolder, writeFiles } from './temp-folder.ts';

/**
 * Writes a temporary suite with one Part B scenario per entry in `bodies`. Each entry becomes the
 * body of the scenario's `run` function, starting on line 5 of the generated file.
 */
export function writeTestSuite(
  lab: string,
  bodies: Readonly<Record<string, string>>,
  manifest: object = {},
  files: Readonly<Record<string, string>> = {},
): string {
  const folder = path.join(createTestFolder('suite-'), 'exam');
  const write = (name: string, text: string): string => writeFiles(folder, { [name]: text });
  const whole = { lab, parts: { B: Object.keys(bodies) }, seeds: { story: 1 }, ...manifest };
  write('lab.ts', `export default ${JSON.stringify(whole)};`);
  for (const [id, body] of Object.entries(bodies))
    write(
      `scenarios/${id}.ts`,
      `import assert from 'node:assert/strict';
      import { expect } from 'vitest';
      export default { title: 'it holds.', steps: ['B1'], points: 5,
        network: { loss: 0.01 }, disk: { latency: 2 }, async run(story) {
        ${body} } };`,
    );
  return writeFiles(folder, files);
}
