/** A short path with every untidy habit. The other files here take a student through whole labs. */
import { expect, test } from 'vitest';
import { findLab } from '../../../../labs/run-scenario.ts';
import { Student } from './student.ts';
import { createWorkspace } from './workspace.ts';

test('a student who writes two steps at once and later breaks one finishes the part', async () => {
  const lab = findLab('lab2');
  const student = new Student(lab, await createWorkspace(), {
    early: ['A2'],
    mistakes: {
      A2: {
        step: 'A2',
        from: 'groups.get(key) ?? []',
        to: 'groups.get(key) ?? ({} as any)[key] ?? []',
      },
      A3: {
        step: 'A2',
        from: "let lines = '';",
        to: 'if (pairs.length === 0) return { completed: true }; $&',
      },
    },
    deletesTodos: false,
  });
  const transcript = await student.finish(lab.parts.slice(0, 1));
  expect(transcript).toMatch(/So far, step A2 passes[^$]*TypeError/);
  expect(transcript).toContain('To see your edits since A2 passed');
});
