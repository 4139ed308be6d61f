import { describe, expect, it } from 'vitest';
import { checkLinks, parsePages } from '../../../../tools/check/links.ts';
import { findHeadingToken, headingAnchor, parsePage } from '../../../../publish/markdown.ts';
import { checkNotes } from '../../../../tools/check/notes.ts';
import { formatProblem } from '../../../../tools/problem.ts';
import { checkReadingTimes } from '../../../../tools/check/reading-times.ts';
import { treeOf } from './tree-of.ts';

const linksIn = (texts: Record<string, string>): string[] =>
  checkLinks(treeOf(texts)).map(formatProblem);
const notesIn = (texts: Record<string, string>): string[] =>
  checkNotes(parsePages(treeOf(texts))).map(formatProblem);

describe('links', () => {
  it('can point to files, folders, headings and HTML anchors', () => {
    const page = [
      '# A page, with `code` and *stress*',
      '[a](b.md) [b](sub/) [c](#a-page-with-code-and-stress) [d](b.md#again-1) [e](../labs/x.ts)',
      '[f](https://example.org/#x) [g](b.md#here) <a href="b.md">h</a> ![i](sub/i.png) [j][ref]',
      '',
      '[ref]: b.md#again',
    ].join('\n');
    const other = '## Again\n## Again\n<a id="here"></a>\n';
    const tree = {
      'notes/a.md': page,
      'notes/b.md': other,
      'notes/sub/i.png': '',
      'labs/x.ts': '',
    };
    expect(linksIn(tree)).toEqual([]);
  });

  it('are reported with their line number if broken', () => {
    const page = [
      '---',
      'title: x',
      '---',
      '# X',
      '',
      'first',
      '[a](gone.md) and',
      '[b](#y), [c](/b.md), <a href="no.md">d</a>',
      '',
      '| a |',
      '|---|',
      '| [e](none.md) |',
    ].join('\n');
    expect(linksIn({ 'notes/a.md': page })).toEqual([
      'notes/a.md:7 links to "gone.md", but there is no notes/gone.md.',
      'notes/a.md:8 points to "#y", but no heading of notes/a.md is called so.',
      'notes/a.md:8 links to "/b.md". Write a path that is relative to this file.',
      'notes/a.md:8 links to "no.md", but there is no notes/no.md.',
      'notes/a.md:12 links to "none.md", but there is no notes/none.md.',
    ]);
  });

  it('are ignored inside code', () => {
    expect(linksIn({ 'a.md': '`[a](gone.md)`\n\n```text\n[a](gone.md)\n```\n' })).toEqual([]);
  });

  it.each([
    ['Lab 1: remote calls', 'lab-1-remote-calls'],
    ['What “exactly once” means — really?', 'what-exactly-once-means--really'],
    ['snake_case & kebab-case', 'snake_case--kebab-case'],
  ])('to the heading %s use the anchor %s', (heading, anchor) => {
    expect(headingAnchor(heading)).toBe(anchor);
  });
});

const sections = [
  '# Start',
  '<a id="first"></a>',
  '## Tossing a coin',
  '**Predict:** heads or tails? <a id="in-text"></a>',
  '<a id="old"></a><a id="older"></a>',
  '<a id="oldest"></a>',
  '## Fair coins',
  '<a id="passage"></a>',
  '<details><summary>Answer</summary>',
  'Heads.',
  '</details>',
  '## Summary',
].join('\n\n');

describe('the sections of a note', () => {
  const front = '---\ntitle: Coins\nminutes: 10\n---\n';

  it.each([
    ['first', 'Tossing a coin'],
    ['in-text', 'Tossing a coin'],
    ['older', 'Fair coins'],
    ['oldest', 'Fair coins'],
    ['passage', 'Fair coins'],
    ['summary', 'Summary'],
    ['missing', undefined],
  ])('are found by anchor: #%s leads to %s', (anchor, title) => {
    const page = parsePage(sections);
    const token = findHeadingToken(page, anchor);
    expect(token && page.headings.get(token)?.text).toBe(title);
  });

  it('show the setup of a prediction above its collapsed run', () => {
    const fold = '<details><summary>The run</summary>\n\n~~~text run="lab1"\n~~~\n\n</details>';
    const checkAbove = (text: string): string[] =>
      notesIn({ 'notes/01-coins.md': `${front}${sections}\n\n## Toss\n\n${text}\n\n${fold}\n` });
    const hidden = [expect.stringContaining('Add an empty `text setup="lab1"` block')];
    expect(checkAbove('**Predict** it.')).toEqual(hidden);
    expect(checkAbove('**Predict** it.\n\n~~~text setup="lab2"\n~~~')).toEqual(hidden);
    expect(checkAbove('**Predict** it.\n\n~~~text setup="lab1"\n~~~')).toEqual([]);
    expect(checkAbove('**Predict** it.\n\n## Another section')).toEqual([]);
  });

  it('have no run of more than 60 lines', () => {
    const checkBlock = (info: string, length: number): string[] =>
      notesIn({
        'notes/01-coins.md': `${front}${sections}\n\n~~~${info}\n${'row\n'.repeat(length)}~~~\n`,
      });
    expect(checkBlock('text run="lab1"', 60)).toEqual([]);
    expect(checkBlock('ts', 61)).toEqual([]);
    expect(checkBlock('text run="lab1"', 61)).toEqual([
      expect.stringContaining('has a run of 61 lines; the limit is 60.'),
    ]);
  });

  it.each([
    [`## Old\n\n${sections}`, 'defines "#old" twice.'],
    [sections.replace('</summary>\n\n', '</summary>'), 'Put a blank line'],
    [
      sections.replace('<details>', 'Which? <details>').replace('</summary>\n\n', '</summary>'),
      'blank',
    ],
  ])('are rejected: %j', (text, why) => {
    const sentences = notesIn({ 'notes/01-coins.md': front + text });
    expect(sentences).toHaveLength(1);
    expect(sentences[0]).toContain(why);
  });
});

describe('the front matter of a note', () => {
  const front = 'title: "Start here"\nminutes: 10\n';

  it('has two keys', () => {
    expect(notesIn({ 'notes/00-start.md': `---\n${front}---\n${sections}` })).toEqual([]);
    expect(notesIn({ 'notes/glossary.md': '# Glossary\n' })).toEqual([]);
  });

  it.each([
    ['# Start\n', 'has no front matter'],
    [`---\n${front.replace('minutes: 10\n', '')}---\n`, 'lacks "minutes"'],
    [`---\n${front}author: me\n---\n`, 'has "author"'],
    [`---\n${front.replace('"Start here"', '')}---\n`, 'says nothing under "title"'],
  ])('is rejected: %j', (text, why) => {
    const sentences = notesIn({ 'notes/00-start.md': text });
    expect(sentences).toHaveLength(1);
    expect(sentences[0]).toContain(why);
  });
});

describe('reading times', () => {
  const words = (count: number): string => `**one** [link](x.md)\n${'word '.repeat(count - 2)}\n`;
  const note = (minutes: string, text: string): string => `---\nminutes: ${minutes}\n---\n${text}`;
  const timesIn = (texts: Record<string, string>): string[] =>
    checkReadingTimes(parsePages(treeOf(texts))).map(formatProblem);

  it.each([
    ['words', words(1200), 10],
    ['runs', `~~~text run="lab1"\n${words(600)}~~~\n`.repeat(10), 20],
    ['setups', words(1200) + `\n~~~text setup="lab1"\n${words(600)}~~~\n`.repeat(10), 10],
    ['listings', `~~~ts\n${words(600)}~~~\n`.repeat(10), 10],
    [
      'predictions',
      '**Predict** it.\n\nNow **predict** it.\n\nCheck your prediction.\n\n'.repeat(5),
      10,
    ],
    ['drawings', `![${'alt '.repeat(600)}](a.svg)\n`.repeat(15), 15],
    ['no commands', words(1200) + '~~~\nnpm run play\n~~~\n'.repeat(10), 10],
  ])('of a note count %s', (_name, text, minutes) => {
    expect(timesIn({ 'notes/01-a.md': note(String(minutes), text) })).toEqual([]);
    expect(timesIn({ 'notes/01-a.md': note('ten', text) })).toEqual([
      expect.stringContaining(`Write "minutes: ${minutes}"`),
    ]);
  });

  it.each([
    ['[all](01-a.md)', 'About 18,000 words, or 2.5 hours'],
    ['[A](01-a.md#a)', 'About 3,500 words, or 30 minutes'],
    ['[B](01-a.md#b) through [C](01-a.md#c)', 'About 7,000 words, or 60 minutes'],
  ])('in the index count the text that %s assigns', (row, time) => {
    const text = ['## A', words(1200), '### B', words(2400), '## C', words(4800), '## D'];
    const table = `|read|\n|-|\n|${row}|`;
    const checkIndex = (route: string, sitting: string): string[] =>
      timesIn({
        'notes/01-a.md': note('150', [...text, words(9600)].join('\n')),
        'notes/README.md': `# Notes\n## Route\n${route}\n### Sitting\n${sitting}\n\n${table}`,
      });
    const sentence = `${time} of reading.`;
    const problem = expect.stringContaining(`Begin this section with "${sentence}"`);
    expect(checkIndex(sentence, sentence)).toEqual([]);
    expect(checkIndex('About 500 words, or 5 minutes of reading.', sentence)).toEqual([problem]);
    expect(checkIndex(sentence, '')).toEqual([problem]);
  });

  it('of the short route include a total', () => {
    const sentence = 'About 1,000 words, or 10 minutes of reading.';
    const sitting = `## One\n${sentence}\n\n|read|\n|-|\n|[a](01-a.md)|`;
    const checkRoute = (total) =>
      timesIn({
        'notes/01-a.md': note('10', words(1200)),
        'notes/short-route.md': `# Route\n${total}\n${sitting}`,
      });
    expect(checkRoute(sentence)).toEqual([]);
    expect(checkRoute('Soon.')).toEqual([expect.stringContaining('notes/short-route.md:1 lacks')]);
  });
});
