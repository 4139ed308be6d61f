import { expect, test } from 'vitest';
import { checkStoryApi } from '../../../../tools/check/story-api.ts';
import { treeOf } from './tree-of.ts';

const PAGE = 'docs/story-api.md';
const WAITS = 'grader/labs/lab3-raft/story/waits.ts';

const declare = (name, comment = 'Waits.') =>
  `  /** ${comment} */\n  async ${name}(): Promise<void> {\n  }\n`;

test('the story API strips modifiers from a signature but not from its comment', () => {
  const comment = 'An async callback gets a readonly copy of this. See https://example.org.';
  const story = `export class Story {\n${declare('wait', comment)}}\n`;
  const tree = treeOf({ 'grader/kit/story.ts': story, [WAITS]: '' });
  checkStoryApi(tree, true);
  expect(tree.read(PAGE)).toContain(`- \`wait(): Promise<void>\` – ${comment}\n`);
});

test('a section opens with its essential members, and a missing one is reported', () => {
  const file = 'grader/labs/lab3-raft/story/raft-story.ts';
  const tree = treeOf({
    [file]: `export class RaftStory extends Story {\n${declare('puppet')}${declare('crash')}}\n`,
    [WAITS]: '/** Waits. */\nexport function waitForApply(story: RaftStory): void {\n}\n',
  });
  const problems = checkStoryApi(tree, true);
  expect(tree.read(PAGE).match(/(?<=^- `)\w+/gm)).toEqual(['waitForApply', 'crash', 'puppet']);
  expect(problems).toContainEqual({ file, text: expect.stringContaining('has no restart') });
});
