import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { listFunctionRuns } from '../../../engine/parent/evidence/function-runs.ts';
import { reportCodeLines } from '../../../formats/text/report-code-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { labels } from '../../../labs/lab3-raft/story/labels.ts';
import { recordMethods } from '../../support/record-methods.ts';

test("each sample in the manual's table of notation is something that reports print", async () => {
  const code = ['function a() {', 'const all = [1, 2, 3];', 'return all.some((n) => n < 0);', '}'];
  const recording = await recordMethods(code, ['a']);
  const runs = listFunctionRuns(recording, recording.turns.at(-1));
  const excerpt = { node: 'n1', at: 1, relation: 'cited', frames: [], runs };
  const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });
  const reply = { term: 1, success: true };
  const log = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [{ term: 2, command: 'x3' }] };
  const printed = [
    ...reportCodeLines([excerpt], style, 9, false),
    labels.describe({ kind: 'rpc-reply', method: 'AppendEntries', call: 1, reply }),
    labels.describeSave({}, { log }),
  ].join('\n');

  const manual = fs.readFileSync(path.join(ROOT, 'docs/failures.md'), 'utf8');
  const [table] = /^\| notation \|[^]*?\n\n/m.exec(manual);
  const samples = table.match(/`[^`]+`/g).map((span) => span.slice(1, -1));
  expect(samples.length).toBeGreaterThan(2);
  for (const sample of samples) expect(printed).toContain(sample);
});
