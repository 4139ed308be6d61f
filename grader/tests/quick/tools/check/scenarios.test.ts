import { describe, expect, it } from 'vitest';
import { LABS, type Lab } from '../../../../labs/index.ts';
import { parsePages } from '../../../../tools/check/links.ts';
import { formatProblem } from '../../../../tools/problem.ts';
import { checkRules } from '../../../../tools/check/rules.ts';
import { checkScenarios, type ScenarioHeading } from '../../../../tools/check/scenarios.ts';
import { treeOf } from './tree-of.ts';

const [lab1] = LABS;
if (!lab1) throw new Error('the manifest has no lab');
const [partA] = lab1.parts;
if (!partA) throw new Error('lab 1 has no part');

const lab: Lab = { ...lab1, parts: [{ ...partA, points: 5, scenarios: ['1a-one', '1a-two'] }] };
const one: ScenarioHeading = { steps: ['A1'], points: 2, title: 'one is one.', note: '04-rpc#ids' };
const two: ScenarioHeading = {
  steps: ['A2', 'A1'],
  points: 3,
  title: 'two is two.',
  note: '04-rpc',
};

async function said(headings: Record<string, ScenarioHeading>, source = ''): Promise<string[]> {
  const file = (id: string): string => `grader/labs/lab1-rpc/scenarios/${id}.ts`;
  const tree = treeOf({
    'notes/04-rpc.md': '# Calls\n## Ids\n',
    ...Object.fromEntries(
      Object.keys(headings).map((id) => [file(id), id === '1a-two' ? source : '']),
    ),
  });
  const load = async (wanted: string): Promise<ScenarioHeading> => {
    const found = Object.entries(headings).find(([id]) => file(id) === wanted);
    if (!found) throw new Error(`no ${wanted}`);
    return found[1];
  };
  return (await checkScenarios(tree, parsePages(tree), [lab], load)).map(formatProblem);
}

describe('scenarios', () => {
  it('agree with the manifest', async () => {
    expect(await said({ '1a-one': one, '1a-two': two })).toEqual([]);
  });

  const late = { seeds: [9], every: 10, name: 'a reply is late' };
  const asks = 'story.isCase(CASES.late)';
  it.each([
    [{ cases: { late }, seeds: 9 }, asks, []],
    [{ cases: { late }, shape: 'swarm' }, asks, []],
    [{ cases: { late } }, asks, ['its first seed is 9, but grading stops at seed 8']],
    [{ cases: { late }, seeds: 9 }, 'const CASES = { late: {} }', ['never asks for its case late']],
    [{ cases: { late }, seeds: 9 }, 'cases: CHASE_CASES', []],
    [{}, asks, ['Add cases: CASES']],
    [{}, 'seedNumber(story) % 2', ['calls seedNumber']],
  ] as const)('run all their cases: %j, %s', async (fields, source, expected) => {
    expect(await said({ '1a-one': one, '1a-two': { ...two, ...fields } }, source)).toEqual(
      expected.map((text) => expect.stringContaining(text)),
    );
  });

  it.each<[string, ScenarioHeading, string]>([
    ['an empty title', { ...two, title: ' ' }, 'has no title'],
    ['a capitalized title', { ...two, title: 'Two is two.' }, 'begins with a small letter'],
    ['a title without a period', { ...two, title: 'two is two' }, 'ends with a full stop'],
    [
      'a duplicate title',
      { ...two, title: one.title },
      'has the title of grader/labs/lab1-rpc/scenarios/1a-one.ts',
    ],
    ['a missing note', { ...two, note: '99-none' }, 'there is no notes/99-none.md'],
    ['a missing anchor', { ...two, note: '04-rpc#id' }, 'Did you mean "#ids"?'],
    ['a step from a different part', { ...two, steps: ['B1'] }, 'its name begins with "1b-"'],
    ['an unknown step', { ...two, steps: ['A9'] }, 'shows a step A9'],
    ['half points', { ...two, points: 2.5 }, 'Use a whole number'],
    ['points that do not add up', { ...two, points: 4 }, 'its scenarios are worth 6'],
  ])('may not have %s', async (_, heading, why) => {
    expect((await said({ '1a-one': one, '1a-two': heading })).join('\n')).toContain(why);
  });

  it('are reported if missing from the folder or from the manifest', async () => {
    const three = { ...one, title: 'three is three.' };
    expect(await said({ '1a-one': one, '1a-three': three })).toEqual([
      'grader/labs/lab1-rpc/lab.ts lists 1a-two, but there is no ' +
        'grader/labs/lab1-rpc/scenarios/1a-two.ts.',
      expect.stringMatching(
        /^grader\/labs\/lab1-rpc\/lab\.ts does not list 1a-three .* Add it to its part\.$/,
      ),
    ]);
  });

  it('are reported only once if they fail to load', async () => {
    const broken = { 'grader/labs/lab1-rpc/scenarios/1a-one.ts': '', 'notes/04-rpc.md': '' };
    const small: Lab = { ...lab, parts: [{ ...partA, scenarios: ['1a-one'] }] };
    const load = () => Promise.reject(new Error('no kit'));
    const tree = treeOf(broken);
    expect(
      (await checkScenarios(tree, parsePages(tree), [small], load)).map(formatProblem),
    ).toEqual(['grader/labs/lab1-rpc/scenarios/1a-one.ts:1 cannot be loaded: Error: no kit']);
  });

  it('must have a well-formed ID', async () => {
    expect(
      (await said({ '1a-one': one, '1a-two': two, '1a_Three': { ...one, title: 'x.' } })).join(),
    ).toContain('is called "1a_Three"');
  });
});

describe('rules', () => {
  const good = { id: 'own-reply', sentence: 'A call is its own.', from: 'A', note: '04-rpc#ids' };
  const assignment =
    '## The rules\n\n| a |\n|---|\n| `own-reply` `no-throw` |\n\n' +
    '`said`\n\n## Done\n\n| a |\n|---|\n| `later` |\n';
  const pages = parsePages(
    treeOf({ 'notes/04-rpc.md': '# Calls\n## Ids\n', 'labs/lab1-rpc/README.md': assignment }),
  );
  const wrong = async (rules: (typeof good)[], reported = ['own-reply']): Promise<string[]> => {
    const book = { rules, monitors: [{ rules: reported }] };
    return (await checkRules(pages, [lab], async () => book)).map(formatProblem);
  };

  it('need a unique ID, a full sentence and an existing note', async () => {
    expect(await wrong([good])).toEqual([]);
    const file = 'grader/labs/lab1-rpc/rules rule own-reply';
    expect(await wrong([good, { ...good, sentence: 'no', note: '05-once' }])).toEqual([
      `${file} tells to read the note "05-once", but there is no notes/05-once.md.`,
      `${file} says "no". A rule is a sentence, from a capital to a full stop.`,
      `${file} has the id of another rule.`,
    ]);
    expect(await wrong([{ ...good, from: 'F' }])).toEqual([
      `${file} holds from F, which is no part or step of the lab.`,
    ]);
  });

  it.each(['secret', 'said', 'later'])("must be in the assignment's table: %s", async (id) => {
    expect(await wrong([{ ...good, id }], [id])).toEqual([
      expect.stringContaining(`rule ${id} is not in the table under "The rules" in labs/lab1-rpc/`),
    ]);
  });

  it('must be reported by a monitor or by the grader itself', async () => {
    const thrown = { ...good, id: 'no-throw' };
    expect(await wrong([good, thrown], ['another-rule'])).toEqual([
      'grader/labs/lab1-rpc/rules rule own-reply is reported by no code. ' +
        'Write it, and list the id in RULES of its group.',
    ]);
  });
});
