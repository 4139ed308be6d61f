import { describe, expect, test } from 'vitest';
import { readAnswers } from '../../../../programs/answers/answers.ts';
import { buildAnswerFiles } from '../../../../programs/answers/find-answer.ts';
import { LABS } from '../../../../labs/index.ts';
import { buildSite } from '../../../../site/build-site.ts';
import { planAnswerCode, planAnswerPosition } from '../../../../site/editor/work/plan-answer.ts';
import { folderOf } from '../../../../site/editor/work/work.ts';
import { DATA, LAB1 } from '../../../support/site/editor/editor-labs.ts';

const site = await buildSite({ isServed: false, hasEditors: true });
const findEditorLab = (id: string) => DATA.labs.find((lab) => lab.id === id) ?? LAB1;
const readPrograms = (id: string) =>
  JSON.parse(/\{.*\}/s.exec(String(site.get(`assets/answers/${id}-programs.js`)))?.[0] ?? '');

describe('continuing from an answer', () => {
  test.each(LABS)("in $id puts the answer's files in place of the skeletons", (lab) => {
    const shown = findEditorLab(lab.id);
    for (const answer of readAnswers(lab)) {
      const files = [...buildAnswerFiles(lab, answer)].map(([file, text]) => [
        folderOf(lab) + file,
        text,
      ]);
      expect(planAnswerCode(shown, shown.skeletons, readPrograms(lab.id), answer.id)).toEqual({
        ...shown.skeletons,
        ...Object.fromEntries(files),
      });
    }
  });

  test("keeps the student's added files, and the helpers of their other independent parts", () => {
    const lab = findEditorLab('lab7');
    const own = {
      [`${folderOf(lab)}register.ts`]: "import { mine } from './paxos.ts';",
      [`${folderOf(lab)}paxos.ts`]: 'export const mine = 1;',
      [`${folderOf(lab)}scratch.ts`]: '// mine',
    };
    const files = planAnswerCode(lab, { ...lab.skeletons, ...own }, readPrograms('lab7'), 'B');
    expect(files).toMatchObject(own);
    expect(files[`${folderOf(lab)}consensus.ts`]).toContain("from './paxos-2.ts'");
  });

  test('reaches its own step, and leaves the next one unstarted', () => {
    const before = { steps: { A1: 'complete', C1: 'complete' }, failing: { C2: 'fail' } } as const;
    const { steps, failing, starts } = planAnswerPosition(LAB1, before, LAB1.skeletons, 'B2');
    expect(Object.keys(steps)).toEqual(['A1', 'A2', 'A3', 'A4', 'A5', 'B1', 'B2']);
    expect([failing, Object.keys(starts)]).toEqual([undefined, ['B3']]);
  });

  test('keeps the steps of other independent parts', () => {
    const lab = findEditorLab('lab7');
    const before = { steps: { A1: 'broken', C1: 'complete' } } as const;
    const { steps } = planAnswerPosition(lab, before, lab.skeletons, 'B');
    const own = lab.parts[1].steps.map(({ id }) => id);
    expect(Object.keys(steps)).toEqual(['A1', ...own, 'C1']);
  });
});
