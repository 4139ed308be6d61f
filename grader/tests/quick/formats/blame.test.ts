import { expect, test } from 'vitest';
import type { GradedScenario } from '../../../engine/parent/score/score.ts';
import { failureLines } from '../../../formats/text/failure-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { loadKit } from '../../../labs/run-scenario.ts';

const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });

/** Returns the report of a violation that occurs only on the student's own earlier labs. */
async function report(lab: string, part: string, rule: string): Promise<string> {
  const lower = ['lab3', 'lab4'].filter((id) => id < lab);
  const violation = { rule, node: 'n1', at: 1, text: 'What happened.', proof: [] };
  const dependencies = { lab, lower, reference: { asked: 3, passed: 3 } };
  const failure = { violation, dependencies, places: [] };
  const row = { id: 'scenario', part, verdict: 'fail', failure } as unknown as GradedScenario;
  const reported = { row, step: `${part}2`, otherCount: 0 };
  const lines = failureLines(reported, await loadKit(lab), style, 'explained');
  return lines.join(' ').replaceAll(/ +/g, ' ');
}

test.each([
  ['lab4', 'A', 'Look in your Lab 4 first.'],
  ['lab4', 'D', 'or in your Lab 3: npm run grade lab3'],
  ['lab5', 'B', 'or in your Lab 4: npm run grade lab4'],
])(
  'a safety violation in %s%s leads with its rule, and keeps its advice',
  async (lab, part, where) => {
    const text = await report(lab, part, 'fresh-answers');
    expect(text).toMatch(/^✗ fresh-answers .* Ask yourself: .* Read: notes/);
    expect(text).toContain(where);
  },
);

test('a missed deadline leads with the earlier lab, and keeps its advice', async () => {
  expect(await report('lab4', 'A', 'calls-succeed')).toMatch(
    /^This fails only on your Lab 3: .* Ask yourself: .* Read: notes/,
  );
});
