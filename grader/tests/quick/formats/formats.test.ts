import { build } from 'esbuild';
import { describe, expect, test } from 'vitest';
import type { z } from 'zod';
import { formatCell } from '../../../formats/csv.ts';
import { writeSummary } from '../../../formats/github.ts';
import { FORMATS, type Format } from '../../../formats/index.ts';
import { sampleReport, unreadableReport } from './sample-report.ts';
import { Classroom50, Ctrf, Gradescope, PrairieLearn } from '../../support/formats/schemas.ts';

const context = {
  env: {
    CLASSROOM: 'ds',
    ASSIGNMENT: 'raft',
    SUBMISSION_TAG: 'submit/1',
    COMMIT_URL: 'https://example.org/commit/1',
    RELEASE_URL: 'https://example.org/release/1',
  },
  started: 1000,
  ended: 3000,
};
const write = (format: Format, report = sampleReport): string => FORMATS[format](report, context);

const SCHEMAS: readonly (readonly [Format, z.ZodType])[] = [
  ['gradescope', Gradescope],
  ['classroom50', Classroom50],
  ['prairielearn', PrairieLearn],
  ['ctrf', Ctrf],
];

describe.each(SCHEMAS)('%s', (format, schema) => {
  test("matches the platform's published schema", () => {
    expect(schema.safeParse(JSON.parse(write(format))).error).toBeUndefined();
  });

  test('says why a program could not be read', () => {
    const text = write(format, unreadableReport);
    expect(schema.safeParse(JSON.parse(text)).error).toBeUndefined();
    expect(text).toContain('Unexpected');
  });

  test('has a schema that rejects a report without a score', () => {
    const written = JSON.parse(write(format)) as Record<string, unknown>;
    const { score: _, results: __, tests: ___, ...rest } = written;
    expect(schema.safeParse(rest).success).toBe(false);
  });
});

test('a challenge gives no points on any platform', () => {
  const { tests } = JSON.parse(write('gradescope')) as {
    tests: { name: string; score: number; max_score: number }[];
  };
  expect(tests.find(({ name }) => name.startsWith('3e'))).toMatchObject({ score: 0, max_score: 0 });
});

describe('an unstarted challenge', () => {
  const [passing] = sampleReport.scenarios;
  /** Full marks, and a challenge whose scenarios have these verdicts. */
  const createReport = (
    lab: string,
    ...verdicts: (typeof passing.verdict)[]
  ): typeof sampleReport => ({
    ...sampleReport,
    lab,
    of: sampleReport.score,
    scenarios: [
      passing,
      ...verdicts.map((verdict) => ({ ...passing, id: 'bonus', part: 'E', verdict })),
    ],
  });

  test.each([
    ['lab1', 'not-started'],
    ['lab2', 'fail'],
    ['lab3', 'fail'],
    ['lab6', 'fail'],
  ] as const)('is skipped or left out in %s, with the verdict %s', (lab, verdict) => {
    const report = createReport(lab, verdict);
    for (const format of ['gradescope', 'classroom50', 'prairielearn', 'github'] as const)
      expect(write(format, report)).not.toContain('bonus');
    for (const [format, schema] of SCHEMAS) schema.parse(JSON.parse(write(format, report)));
    expect(write('junit', report)).toMatch(
      /failures="0" errors="0".* skipped="1"[^]*bonus.*<skipped /,
    );
    expect(JSON.parse(write('ctrf', report)).results.summary).toMatchObject({
      failed: 0,
      skipped: 1,
    });
    expect(write('csv', report)).toContain('bonus,0,0,skipped');
    expect(writeSummary(report, context)).toContain('| skipped | 0/0 | bonus');
    expect(JSON.parse(write('json', report))).toEqual(report);
  });

  test.each([
    ['a challenge whose todo is gone', createReport('lab1', 'fail')],
    ['a challenge that partly passes', createReport('lab2', 'pass', 'fail')],
    ['a failing challenge graded on its own', { ...createReport('lab6', 'fail'), of: 0 }],
    ['a required part', { ...createReport('lab1', 'not-started'), parts: [] }],
  ])('is not confused with %s', (_, report) => {
    expect(write('junit', report)).toContain('failures="1"');
    expect(write('classroom50', report)).toContain('"passed": false');
  });
});

test("a failure's location starts at the student's repository", () => {
  expect(write('gradescope')).toContain('at labs/lab3-raft/votes.ts:12');
});

test('JUnit output is well-formed XML, whatever a program prints', async () => {
  const xml = write('junit');
  // Use the JSX parser, which has the same syntax for tags, attributes and entities.
  const jsx = xml.replace(/^<\?xml.*\?>/, 'export default ');
  const read = await build({
    stdin: { contents: jsx, loader: 'jsx' },
    jsx: 'preserve',
    write: false,
    logLevel: 'silent',
  });
  expect(read.errors).toEqual([]);
  expect(xml).toMatch(/<testsuite name="lab3" tests="4" failures="1" errors="1"/);
  expect(xml).toContain('100% of &lt;b&gt;n1&lt;/b&gt;?]]&gt;&#10;|second line');
});

test("a JUnit failure's evidence is in the element's text", () => {
  const failure = { rule: 'one-vote', text: 'n1 voted twice.', lastEvents: ['n1 votes'] };
  const scenarios = [{ ...sampleReport.scenarios[0], verdict: 'fail' as const, failure }];
  const xml = write('junit', { ...sampleReport, scenarios });
  expect(xml).toContain('<failure message="one-vote: n1 voted twice." type=');
  expect(xml).toContain('>one-vote: n1 voted twice.&#10;The last events:&#10;  n1 votes</failure>');
});

test('an annotation has its source line, and its text is escaped', () => {
  const lines = write('github').split('\n');
  expect(lines).toHaveLength(3);
  expect(lines[0]).toMatch(/^::error file=labs\/lab3-raft\/votes\.ts,line=12,title=3a-fails%3A /);
  expect(lines[0]).toContain('100%25 of <b>n1</b>\u0007]]>%0A|second line');
});

test('a summary has one row per scenario, whatever its messages contain', () => {
  const rows = writeSummary(sampleReport, context)
    .split('\n')
    .filter((line) => /^\| [✓✗]/.test(line));
  expect(rows).toHaveLength(4);
  for (const row of rows) expect(row.match(/(?<!\\)\|/g)).toHaveLength(5);
  expect(rows[1]).toContain(String.raw`&lt;b>n1&lt;/b>`);
});

test('a syntax error gives one annotation on its line', () => {
  const { scenarios } = sampleReport;
  const lines = write('github', { ...unreadableReport, scenarios }).split('\n');
  expect(lines.filter((line) => line.startsWith('::error'))).toEqual([
    '::error file=votes.ts,line=3,title=lab3::votes.ts:3:1: Unexpected "}"',
  ]);
});

const failingWith = (texts: readonly string[]): typeof sampleReport => ({
  ...sampleReport,
  scenarios: sampleReport.scenarios
    .slice(1, 2)
    .flatMap((one) => texts.map((text) => ({ ...one, failure: { text } }))),
});

test("identical failures are merged, and those over GitHub's limit are counted", () => {
  const texts = Array.from({ length: 24 }, (_, i) => `text ${i % 12}`);
  const lines = write('github', failingWith(texts)).split('\n');
  expect(lines.filter((line) => line.includes('(and 1 more)::text'))).toHaveLength(10);
  expect(lines.at(-1)).toContain('2 more not shown');
});

test('violations of one rule on one line share an annotation', () => {
  const { scenarios } = failingWith(['n1 threw', 'n2 threw', 'n3 threw']);
  const placed = scenarios.map((one, i) => ({
    ...one,
    failure: { text: '', ...one.failure, rule: 'no-throw', places: [`votes.ts:${i < 2 ? 3 : 9}`] },
  }));
  const lines = write('github', { ...sampleReport, scenarios: placed }).split('\n');
  expect(lines.filter((line) => line.startsWith('::error'))).toEqual([
    expect.stringMatching(/line=3.*\(and 1 more\)/),
    expect.stringContaining('line=9'),
  ]);
});

test('a summary escapes links, formulas and emoji in program output', () => {
  const report = failingWith(['~~a~~ $b$ www.c.org https://d.org @e #1 :tada:']);
  expect(writeSummary(report, context)).toContain(
    String.raw`\~\~a\~\~ \$b\$ www\.c.org https\://d.org \@e \#1 \:tada:`,
  );
});

test('a report without scenarios has a test that fails', () => {
  expect(Ctrf.parse(JSON.parse(write('ctrf', unreadableReport))).results.summary.failed).toBe(1);
});

test('CSV output escapes spreadsheet formulas', () => {
  expect(formatCell('=1+1')).toBe("'=1+1");
  expect(formatCell('say "a, b"')).toBe('"say ""a, b"""');
  expect(formatCell(-3)).toBe('-3');
  expect(write('csv')).toMatch(/^lab3,A,3a-broken,0,2,no,'=2\+2$/m);
  expect(write('csv')).toMatch(/^lab3,,total,2,6,,$/m);
});
