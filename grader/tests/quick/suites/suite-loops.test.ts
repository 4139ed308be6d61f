import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { GradedScenario } from '../../../engine/parent/score/score.ts';
import { SUBMISSION_FILE } from '../../../engine/language/evaluate.ts';
import type { CustomSuite } from '../../../suites/load-suite.ts';
import { locateSuiteError } from '../../../suites/suite-mistakes.ts';
import { createSharedFolder } from '../../support/temp-folder.ts';

const folder = createSharedFolder('suite-');

const host = path.join(folder, 'host.mjs');
const map = { version: 3, sources: [path.join(folder, 'rules.ts')], names: [], mappings: 'AAEA' };
const encoded = Buffer.from(JSON.stringify(map)).toString('base64');
fs.writeFileSync(host, `for (;;);\n//# sourceMappingURL=data:application/json;base64,${encoded}`);
const [RULE, PROGRAM] = [`at observe (${host}:1:1)`, `at send (${SUBMISSION_FILE}:9:1)`];

test.each([
  ['an infinite loop in a rule is blamed on the rule', [RULE, PROGRAM], true, 'broken'],
  ['an infinite send loop is blamed on the program', [RULE, PROGRAM], false, 'hung'],
  ['a loop in code that the suite calls is blamed on the program', [PROGRAM, RULE], true, 'hung'],
])('%s', (_, frames, isTraceStalled, verdict) => {
  const exceeded = { kind: 'hung', limit: 5000, stack: frames.join('\n'), isTraceStalled };
  const row = {
    verdict: 'hung',
    failure: { text: '', places: [], exceeded },
  } as unknown as GradedScenario;
  const placed = locateSuiteError(row, { folder } as CustomSuite);
  expect(placed.verdict).toBe(verdict);
  expect(placed.failure?.text?.includes('rules.ts:3')).toBe(verdict === 'broken');
});
