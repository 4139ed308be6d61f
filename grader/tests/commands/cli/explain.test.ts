/** The snapshot quotes a rule of lab1. */
import { expect, test } from 'vitest';
import { main } from '../../../cli/main.ts';
import { captureOutput } from '../../support/capture-output.ts';

test("explain shows a rule's statement, rationale and further reading", async () => {
  const { code, lines } = await captureOutput(() => main(['explain', 'at-most-once']));
  expect(code).toBe(0);
  expect(lines.join('\n')).toMatchSnapshot();
});
