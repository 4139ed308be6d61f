import { expect, test } from 'vitest';
import { checkStoryApi } from '../../../../tools/check/story-api.ts';
import { treeOf } from './tree-of.ts';

test('the story API strips modifiers from a signature but not from its comment', () => {
  const comment = 'An async callback gets a readonly copy of this. See https://example.org.';
  const member = `  /** ${comment} */\n  async wait(): Promise<void> {\n  }\n`;
  const tree = treeOf({ 'grader/kit/story.ts': `export class Story {\n${member}}\n` });
  checkStoryApi(tree, true);
  expect(tree.read('docs/story-api.md')).toContain(`- \`wait(): Promise<void>\` – ${comment}\n`);
});
