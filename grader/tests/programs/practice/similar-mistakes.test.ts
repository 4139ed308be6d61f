import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { packCode } from '../../../cli/workspace/pack-code.ts';
import type { KnownMistake } from '../../../practice/progress/similar-mistakes.ts';
import { mutantFolder } from '../../../course/paths.ts';
import { parseDeclaration, readKnownMistakes } from '../../../practice/puzzles/known-mistakes.ts';
import { LABS } from '../../../labs/index.ts';

test.each(LABS)('$id mutant declarations are parsed correctly, even packed', async (lab) => {
  const files = fs.readdirSync(mutantFolder(lab)).filter((file) => file.endsWith('.ts'));
  const sources = files.map((file) => fs.readFileSync(path.join(mutantFolder(lab), file)));
  const literals = sources.map((one) => /defineMutant\((\{[^]*?^\})\)/m.exec(String(one))?.[1]);
  const declared = literals.map((literal) => {
    // oxlint-disable-next-line no-new-func -- the language itself is the oracle
    const { mistake, killers, rule } = new Function(`return ${literal}`)() as KnownMistake;
    return { mistake, killers, rule };
  });
  const all = Buffer.from(literals.map((literal) => `declare(${literal});`).join('\n'));
  const [, ...packed] = String(await packCode('mutants.ts', all)).split('declare(');
  expect(packed.map(parseDeclaration)).toEqual(declared);
  expect(await readKnownMistakes(lab)).toMatchObject(declared);
});
