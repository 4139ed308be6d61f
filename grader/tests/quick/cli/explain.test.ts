import { expect, test } from 'vitest';
import { main } from '../../../cli/main.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import { captureOutput } from '../../support/capture-output.ts';

async function said(...words: string[]): Promise<string> {
  const { code, lines } = await captureOutput(() => main(['explain', ...words]));
  expect(code).toBe(0);
  return lines.join('\n');
}

test('a rule is explained: its sentence, where it is argued, what to read', async () => {
  expect(await said('at-most-once')).toMatchSnapshot();
});

test('without a rule all of a lab are listed, each with its sentence', async () => {
  const all = await said('lab1');
  const { rules } = (await loadKit('lab1')).rules;
  const prose = all.replaceAll(/\s+/g, ' ');
  for (const { id, sentence } of rules) expect(prose).toContain(`${id} ${sentence}`);
});

test('of a rule that two labs have, that of the lab is explained which is named', async () => {
  expect(await said('lab1', 'no-throw')).toContain('in every scenario of lab1');
  expect(await said('lab3', 'no-throw')).toContain('in every scenario of lab3');
});

test('the former name of a rule leads to the present one', async () => {
  expect(await said('disk-forgets')).toContain(
    'The rule disk-forgets is now called restores-from-disk.',
  );
});
