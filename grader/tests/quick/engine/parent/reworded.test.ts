import assert from 'node:assert';
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { judgeScenario } from '../../../../engine/parent/score/score.ts';
import { solutionEntry } from '../../../../course/paths.ts';
import { openSubmission } from '../../../../engine/parent/submission/submission.ts';
import { addEvidence } from '../../../../engine/parent/explain/add-evidence.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import type { LabKit } from '../../../../kit/lab-kit.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';
import { createHostInProcess } from '../../../support/host-in-process.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';

const lab = findLab('lab7');
const [kit, suite] = [await loadKit(lab.id), await readSuite(lab)];
const scenarios = Object.fromEntries(suite.map(({ id, scenario }) => [id, scenario]));
const folder = createSharedFolder('reworded-');

/** A kit that replaces the text of every fault and proof row with `text`. */
function reword(text: string): LabKit {
  const monitors = kit.rules.monitors.map(({ rules, create }) => ({
    rules,
    create(context) {
      const report = (rule, node, said, proof) =>
        context.report(
          rule,
          node,
          said,
          proof.map((row) => ({ ...row, text })),
        );
      const monitor = create({ ...context, report });
      return {
        observe: (event) => monitor.observe(event.type === 'fault' ? { ...event, text } : event),
        finish: () => monitor.finish?.(),
      };
    },
  }));
  return { ...kit, rules: { ...kit.rules, monitors } };
}

/** Writes the source of an unreplicated register. `get` is code that can make its reads hang. */
async function writeRegister(get: string) {
  const own = fs.mkdtempSync(path.join(folder, 'register-'));
  fs.writeFileSync(
    path.join(own, 'register.ts'),
    `export function createRegister(env) {
      const values = new Map();
      return {
        claim: { survives: ['loss', 'death', 'partition', 'restart'] },
        async put(key, value) {
          values.set(key, value);
          await env.sleep(1);
        },
        async get(key) {
          await env.sleep(1);
          ${get}
          return values.get(key) ?? null;
        },
      };
    }`,
  );
  return path.join(own, 'index.ts');
}

async function judge(entry: string, id: string, judging: LabKit) {
  const program = (await openSubmission(lab, entry)).forPart('A');
  const host = createHostInProcess(judging, scenarios);
  const seeds = [1, 2].map((number) => ({ number, seed: `seed ${number}` }));
  const task = { scenario: id, seeds, keepGoing: false, rerunRate: 0, tailSize: 400 };
  const settled = await host.run(program, { type: 'run', ...task, addsDiagnosticRules: false });
  const scenario = suite.find((one) => one.id === id);
  assert(scenario);
  const judged = judgeScenario(scenario, seeds, false, settled, program.mapStack);
  const { verdict, failure } = await addEvidence(judged, program, host, 'proof');
  const lines = failure?.evidenceLines?.map(({ at, node, verb, line }) => [at, node, verb, line]);
  return { verdict, rule: failure?.violation?.rule, lines: lines ?? [] };
}

test.each([
  ['7a-all', undefined, solutionEntry(lab)],
  ['7a-quiet', 'linearizable', await writeRegister('')],
  ['7a-quiet', 'majority-answers', await writeRegister('await new Promise(() => {});')],
])("rewording faults and proofs doesn't change results: %s, %s", async (id, rule, entry) => {
  const plain = await judge(entry, id, kit);
  expect([plain.rule, plain.lines.length > 0]).toEqual([rule, rule !== undefined]);
  for (const words of ['crash n1', 'gets, saves and sends it'])
    expect(await judge(entry, id, reword(words))).toEqual(plain);
});
