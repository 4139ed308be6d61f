import { expect, test } from 'vitest';
import { findLastPass } from '../../../../practice/progress/last-pass.ts';
import { fingerprintCode } from '../../../../practice/progress/fingerprint-code.ts';
import { CodeChanges } from '../../../../engine/parent/evidence/code-changes.ts';
import { editSource } from '../../../../tools/edit-source.ts';

const DEBUG = `export function debug(topic: string, text: string): void {
  if (!IS_ON) return;
  const prefix = topic.padEnd(4);
  if (topic) {
    console.log(prefix, text);
  }
}
export const say = (text: string) => debug('raft', text);
export function stepDown(term: number) {
  state.term = term;
  say('stepping down');
}`;
const PASSED = `function vote(term, { peer }, isNew) {
  const votes = new Map();
  const last = log.at(-1).term;
  send(peer, { term, granted: isNew ? last : none, why: 'as asked (once' });
  return votes.size < term && last > (none);
}`;

function listChangedLines(old: string, replacement: string): number[] {
  const code = editSource(PASSED, old, replacement);
  const [before, now] = [PASSED, code].map(
    (text) => new Map(Object.entries({ 'own.ts': text, 'debug.ts': DEBUG })),
  );
  const func = { file: 'own.ts', first: 1, lines: code.split('\n') };
  const { added, adjacent } = new CodeChanges(before, now).findChangedLines(func);
  return [...added, ...adjacent];
}

test.each([
  ['const last', "console.log('a )', log.map((entry) => [entry]));\nconst last"],
  ['const last', 'this.env.trace(\n`term ${term}`,\n{ peer },\n);\nconst last'],
  ['const last', "if (term > 3) say('late');\nconst last"],
  ['at(-1)', 'at(-1)!'],
  ['const last', "console.log(/[')]/.test(`${`(${term}`}`)); // isn't code\nconst last"],
  ['const last', 'type Last = { term: Term };\nconst last'],
  ['log.at(-1)', '(log.at(-1) as unknown as Entry<string>[] | undefined)'],
  ['votes = new Map()', 'votes: Map<Id, { at: number }> = new Map<Id, Set<Id>>()'],
  ['term, { peer }, isNew)', "term: Term, { peer }: Args, isNew?: () => void): Promise<'a' | 1>"],
])("a print or a type isn't a change: %s → %s", (old, replacement) => {
  expect(listChangedLines(old, replacement)).toEqual([]);
});

test.each([
  ['const last', 'stepDown(term);\nconst last', 3],
  ['const last', "console.log('a'); votes.clear();\nconst last", 3],
  ['granted: isNew', 'granted: isOld', 4],
  [': none,', ': first,', 4],
  ['isNew ?', '!isNew ?', 4],
  ['as asked', 'as told', 4],
  ['< term', '< last', 5],
])('code that only resembles one is a change: %s → %s', (old, replacement, line) => {
  expect(listChangedLines(old, replacement)).toContain(line);
});

test("buggy code doesn't become a step's last pass by passing other steps", () => {
  const createVersion = (code: string, ...steps: string[]) => ({
    files: new Map([['own.ts', code]]),
    steps,
  });
  const versions = [
    createVersion('4', 'A1'),
    createVersion('3', 'A1', 'A4'),
    createVersion('2', 'A1', 'A2'),
    createVersion('1', 'A1'),
  ];
  const record = new Map(['A1', 'A2', 'A4'].map((step) => [step, 'complete']));
  const starts = new Map([['A3', fingerprintCode(versions[2].files)]]);
  const find = (step: string) =>
    findLastPass(step, versions, { record, starts }).files.get('own.ts');
  expect(['A1', 'A2', 'A3', 'B2'].map(find)).toEqual(['4', '2', '2', '3']);
});
