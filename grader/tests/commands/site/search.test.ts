import { expect, test } from 'vitest';
import { readCourse } from '../../../site/course.ts';
import { createSearch, splitWords } from '../../../site/page/search-index.ts';
import { findRuleUrls } from '../../../site/rules-page.ts';
import { collectSearchSections } from '../../../site/search-sections.ts';

const sections = await collectSearchSections(readCourse().flatMap(({ pages }) => pages));
const search = await createSearch(sections);
const listTopFive = (query: string): string[] =>
  search(query)
    .slice(0, 5)
    .map(({ section }) => section.href.replace(/-.*\.html/, ''));

test.each([
  ["Why can't a leader commit entries from earlier terms?", '12#figure-8-and-the-commit-rule'],
  [
    'What is the difference between serializability and linearizability?',
    '20#serializability-and-linearizability',
  ],
  ['Could one use Raft instead of two-phase commit?', '20#two-phase-commit-compared-with-raft'],
  ['Applied commands get reapplied after restart', '12#applying-entries'],
  ['High availability despite CAP', '17#high-availability-and-cap'],
  ['sequential vs causal consistency', '17#causal-consistency'],
  ['Duplicates after Kafka consumers rebalance', '05#when-to-commit-an-offset'],
  ["Why don't people use three-phase commit?", '20#three-phase-commit'],
  ['TCP vs UDP', '04#datagrams-or-streams'],
  ['2PC vs 2PL', '20#locks-and-two-phase-commit'],
  ['convergence', '25#eventual-consistency'],
  ['caching', '07#caches'],
  ['peer-to-peer', '25#optimistic-replication'],
  ['linearizabi', '17#linearizability'],
  ['lineraizable', '17#linearizability'],
])('"%s" finds %s among the first five results', (query, place) => {
  expect(listTopFive(query)).toContain(place);
});

test.each(['TypeScript', 'Python', 'forgotten await', 'narrowing', 'sort numbers'])(
  '"%s" finds the page on TypeScript',
  (query) => expect(listTopFive(query).join()).toContain('typescript.html'),
);

test('every glossary entry is among the first five results for its name', () => {
  const entries = sections.filter(({ href }) => href.startsWith('glossary.html#'));
  expect(entries.length).toBeGreaterThan(200);
  const missed = entries.filter(({ heading, href }) => !listTopFive(heading).includes(href));
  expect(missed.map(({ heading }) => heading)).toEqual([]);
});

test('a result lists the words that it lacks, but not filler words', () => {
  expect(search('What is a quorum?')[0]?.missing).toEqual([]);
  expect(search('What is a zzyzx quorum?')[0]?.missing).toEqual(['zzyzx']);
  expect(search('lineraizable')[0]?.missing).toEqual(['lineraizable']);
});

test('a match is highlighted in any of its forms', () => {
  const [first] = search('caching');
  const words = splitWords('A cache caches; a catch does not.');
  expect(words.filter((word) => first?.isMatch(word))).toEqual(['cache', 'caches']);
});

test.each(['', '?!', 'zzyzx'])('"%s" finds nothing', (query) => {
  expect(search(query)).toEqual([]);
});

test.each([
  ['linearizability', /^(17|glossary)/],
  ['commitIndex', /^(12|glossary)/],
  ['Figure 8', /^12#figure-8/],
  ['raft/one-vote', /^lab3#one-vote/],
  ['Lab 3', /^lab3.html#lab-3/],
  ['lab5', /^lab5.html#lab-5/],
  ['install', /^workspace.html#install/],
])('the first result for "%s" explains it', (query, place) => {
  expect(listTopFive(query)[0]).toMatch(place);
});

test.each(['grade', 'replay', 'hint', 'notes', 'crash-test', 'linearizable', 'gradescope'])(
  'the first result for "npm run %s" is that command',
  (name) => expect(listTopFive(`npm run ${name}`)[0]).toBe(`commands.html#${name}`),
);

test('the first result for the ID of any rule is a rule with that ID', async () => {
  const rules = [...(await findRuleUrls())].map(([key, url]) => [key.split(' ')[1], url]);
  const ids = [...new Set(rules.map(([id]) => id))];
  const isFirst = (id: string): boolean => {
    const href = search(` ${id.toUpperCase()}`)[0]?.section.href;
    return rules.some(([name, url]) => name === id && url === href);
  };
  expect(ids.length).toBeGreaterThan(100);
  expect(ids.filter((id) => !isFirst(id))).toEqual([]);
});

test("a word that is also a rule's ID is explained right after one copy of the rule", () => {
  const [first, second] = listTopFive('linearizable');
  expect(first).toMatch(/^lab\d#linearizable$/);
  expect(second).toMatch(/^(17|glossary)/);
});
