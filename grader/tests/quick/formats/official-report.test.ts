import { expect, test } from 'vitest';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { hideScenarios } from '../../../engine/parent/score/hide-scenarios.ts';
import { scoreParts } from '../../../engine/parent/score/score.ts';
import { officialReportLines } from '../../../formats/text/official-report.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';

const style = createStyle({ env: {}, tty: false, columns: 1000, platform: 'linux' });
const lab = findLab('lab1');
const kit = await loadKit('lab1');
const suite = (await readSuite(lab)).filter(({ part }) => 'ABE'.includes(part.id));

function breaks(rule: string, text: string) {
  const violation = { rule, node: 'c1', at: 1, text, proof: [] };
  const trace = { run: { violation }, tail: [], eventCount: 0 };
  return { verdict: 'fail', failure: { violation, trace, places: [] } };
}
const JITTER = breaks('adds-jitter', 'They retry together.');
const TWICE = breaks('at-most-once', 'It ran twice.');
const TODO = {
  verdict: 'not-started',
  failure: { step: 'B1', places: [{ file: 'server.ts', line: 10 }] },
};

/** Each scenario is worth 2 points. @param judge returns a scenario's failure, if any */
function report(judge: (id: string, part: string) => object | false, showsFor = {}): string {
  const rows = suite.map(({ id, part, scenario: { title, note, steps } }) => {
    const failed = judge(id, part.id);
    const seeds = { asked: 1, ran: 1, passed: 0 };
    const row = { id, title, note, steps, part: part.id, points: 2, seeds };
    return failed ? { ...row, score: 0, ...failed } : { ...row, score: 2, verdict: 'pass' };
  });
  const grade = { lab, rows, parts: scoreParts(lab, rows, suite) };
  const result = hideScenarios(grade, { manifest: { shows: 'everything', showsFor } });
  const counted = lab.parts.filter(({ challenge }) => !challenge);
  return officialReportLines({ result, fileErrors: [] }, counted, kit, style).join('\n');
}

const PART_B_POINTS = 2 * suite.filter(({ part }) => part.id === 'B').length;
const twoBugs = (id: string, part: string) => (id === '1a-herd' ? JITTER : part === 'B' && TWICE);

test('each mistake is explained once, with its cost, even if it fails a whole part', () => {
  const text = report(twoBugs);
  expect(text.match(/^Failure \d of 2 cost \d+ points/gm)).toEqual([
    'Failure 1 of 2 cost 2 points',
    `Failure 2 of 2 cost ${PART_B_POINTS} points`,
  ]);
  expect(text.match(/They retry together|It ran twice/g)).toHaveLength(2);
  expect(text).toMatch(/^✗ Part B .* 0 of \d+ scenarios/m);
  expect(text).not.toContain('still to do');
});

test('a second bug that breaks the same rule is quoted too', () => {
  const ghost = breaks('at-most-once', 'It forgot the result.');
  const text = report((id, part) => (id === '1b-ghost' ? ghost : part === 'B' && TWICE));
  expect(text.match(/It ran twice|It forgot the result/g)?.toSorted()).toEqual([
    'It forgot the result',
    'It ran twice',
  ]);
});

test('only a todo is still to do, and a skipped challenge is no mistake', () => {
  const text = report((_, part) => (part === 'B' ? TODO : part === 'E' && TWICE));
  expect(text).toContain(
    `${PART_B_POINTS} points: Step B1 is still to do: your program reached a todo at server.ts:10.`,
  );
  expect(text).not.toContain('at-most-once');
});

test("a hidden scenario's mistake and cost stay hidden", () => {
  const text = report(twoBugs, { '1a-herd': 'claim', '1b-ghost': 'nothing' });
  expect(text).toContain("2 points: The suite doesn't show what went wrong in 1a-herd.");
  expect(text).toContain(`Failure 1 of 1 cost ${PART_B_POINTS - 2} points`);
  expect(text).not.toMatch(/adds-jitter|retry together|1b-ghost/);
});
