import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { writeFileWhole } from '../../engine/saved/write-file-whole.ts';

/** Writes a temporary suite with a Part B scenario for each `run` body, which starts on line 5. */
export function writeTestSuite(
  lab: string,
  bodies: Readonly<Record<string, string>>,
  manifest: object = {},
  files: Readonly<Record<string, string>> = {},
): string {
  const top = fs.mkdtempSync(path.join(fs.realpathSync(os.tmpdir()), 'suite-'));
  onTestFinished(() => fs.rmSync(top, { recursive: true }));
  const write = (name: string, text: string): void =>
    writeFileWhole(path.join(top, 'exam', name), text);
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
  for (const [name, text] of Object.entries(files)) write(name, text);
  return path.join(top, 'exam');
}
