import { expect, test } from 'vitest';
import { addFirstTodo, findTodos } from '../../../../engine/parent/score/first-todo.ts';
import { findSkeleton } from '../../../../course/skeletons.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import type { GradedScenario } from '../../../../engine/parent/score/score.ts';
import { findLine } from '../../../support/find-line.ts';

const readSkeleton = (name: string) => {
  const file = `labs/lab3-raft/${name}`;
  return { file, text: findSkeleton(file) ?? '' };
};

test('a student is sent to the function that the assignment begins with', () => {
  const lab = findLab('lab3');
  const reached = {
    file: 'labs/lab3-raft/raft.ts',
    line: 51,
    column: 12,
    name: 'RaftServer.start',
  };
  const line = findLine(readSkeleton('votes.ts').text, "todo('A1')");
  const row = { failure: { step: 'A1', places: [reached] } } as unknown as GradedScenario;
  expect(addFirstTodo(row, lab, readSkeleton).failure?.places).toEqual([
    { file: 'labs/lab3-raft/votes.ts', line, column: 10, name: 'isUpToDate' },
    reached,
  ]);
  expect(addFirstTodo(row, lab, (file) => ({ file, text: '' }))).toBe(row);
});

test('an unwritten function is listed before its callers', () => {
  const lab = findLab('lab3');
  const row = { failure: { step: 'A1', places: [] } } as unknown as GradedScenario;
  const { failure } = addFirstTodo(row, lab, readSkeleton);
  const names = failure?.todos?.map(({ name }) => name);
  expect(names).toEqual(['isUpToDate', 'mayGrantVote', 'onRequestVote', 'start']);
});

test.each([
  ["class A {\n  // todo('A1')\n  vote(args: Args): void {\n    todo('A1');\n  }\n}", 4, 'vote'],
  ["export const createServer: Create = () => todo('A1');", 1, 'createServer'],
  ["  constructor() {\r\n  }\r\n  async submit(\r\n  ) {\r\n    todo('A1');", 5, 'submit'],
  ["  format() {\r\n    spawn(() => {\r\n      if (a) {\r\n        todo('A1');", 4, 'format'],
  ["function create() {\n  function tell(): void {\n    todo('A1');", 3, 'tell'],
  ["function create() {\n  function tell(): void {\n  }\n  todo('A1');", 4, 'create'],
])('a `todo` is attributed to its enclosing function: %j', (text, line, name) => {
  expect(findTodos(text, 'A1')).toMatchObject([{ line, name }]);
  expect(findTodos(text, 'A2')).toEqual([]);
});
