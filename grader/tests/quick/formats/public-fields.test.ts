import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { createReport } from '../../../practice/saved/grade-reports.ts';
import { LABS } from '../../../labs/index.ts';
import { sampleReport } from './sample-report.ts';

const proof = { at: 1, node: 'n1', text: 'votes' };
const violation = { rule: 'one-vote', node: 'n1', at: 2, text: 'Twice.', isCrashFree: true };
const scenario = {
  ...sampleReport.scenarios[0],
  base: 'solution',
  digests: 'a b',
  costs: [],
  warnings: [],
  unclaimed: { faults: [] },
  isEdited: false,
};

function reportScenario(extra: object) {
  const failure = {
    places: [],
    violation: { ...violation, proof: [{ ...proof, ...extra }], ...extra },
    trace: { run: { digest: 'a' }, tail: [] },
    ...extra,
  };
  const rows = [{ ...scenario, failure, ...extra }];
  return createReport({ lab: LABS[0], rows, parts: [] } as never).scenarios[0];
}

test('the JSON report has every public field of a scenario, and no new one', () => {
  const failure = { ...violation, proof: [proof], digest: 'a' };
  expect(reportScenario({ internal: 1 })).toEqual({ ...scenario, failure });
});

test('the manual documents those fields', () => {
  const manual = fs.readFileSync(path.join(ROOT, 'docs/formats.md'), 'utf8');
  const reported = reportScenario({});
  const fields = Object.keys({ ...reported, ...reported.failure });
  expect(fields.filter((field) => !manual.includes(`\`${field}\``))).toEqual([]);
});
