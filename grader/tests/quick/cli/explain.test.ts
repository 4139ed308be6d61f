import { expect, test } from 'vitest';
import { main } from '../../../cli/main.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import { captureOutput } from '../../support/capture-output.ts';

async function said(...words: string[]): Promise<string> {
  const { code, lines } = await captureOutput(() => main(['explain', ...words]));
  expect(code).toBe(0);
  return lines.join('\n');
}

test("without a rule, explain lists all the lab's rules", async () => {
  const all = await said('lab1');
  const { rules } = (await loadKit('lab1')).rules;
  const prose = all.replaceAll(/\s+/g, ' ');
  for (const { id, sentence } of rules) expect(prose).toContain(`${id} ${sentence}`);
});

test('a rule that two labs share is explained for the requested lab', async () => {
  expect(await said('lab1', 'no-throw')).toContain('in every scenario of lab1');
  expect(await said('lab3', 'no-throw')).toContain('in every scenario of lab3');
});

test("a rule's old name points to its current one", async () => {
  expect(await said('disk-forgets')).toContain(
    'The rule disk-forgets is now called restores-from-disk.',
  );
});
