import type { SourceLocation } from '../bundle/stack-mapper.ts';
import type { ReadLabFile } from '../submission/submission.ts';
import { isTodoOf } from '../submission/count-todos.ts';
import type { GradedScenario } from './score.ts';
import type { Lab } from '../../../kit/manifest.ts';

/** Matches `export function may(`, `export const may = ` and a nested `  function may(`. */
const FUNCTION = /^(?:export )?(?:async )?(?:function|const) (\w+)|^ +(?:async )?function (\w+)/;
/** Matches `  async may(`, `  may<T extends Term>(` and `  may(ballot: Ballot): boolean {`. */
const METHOD =
  /^ +async (\w+)[<(]|^ +(?!(?:if|for|while|switch)\()(\w+)(?:<\w+ extends|\(.*(?<!=>) \{$)/;

const findDeclaredName = (line: string): string | undefined =>
  (FUNCTION.exec(line) ?? METHOD.exec(line))?.slice(1).find(Boolean);

const countIndent = (line: string): number => line.length - line.trimStart().length;

/** `above` is the enclosing function's body up to the `todo`, without comments. */
type Todo = Omit<SourceLocation, 'file'> & { readonly above: string };

/** Finds each `todo` of a step in a file's text, along with its enclosing function. */
export function findTodos(text: string, step: string): Todo[] {
  const lines = text.split(/\r?\n/);
  return lines.flatMap((line, index) => {
    if (!isTodoOf(line, step)) return [];
    // A declaration that is indented as far as the `todo` has already ended.
    const encloses = (one: string): boolean => one === line || countIndent(one) < countIndent(line);
    const start = lines
      .slice(0, index + 1)
      .findLastIndex((one) => encloses(one) && findDeclaredName(one));
    const above = lines.slice(start + 1, index).join('\n');
    const name = findDeclaredName(lines[start] ?? '') ?? '';
    const column = line.indexOf('todo(') + 1;
    return { line: index + 1, column, name, above: above.replaceAll(/\/\/.*/g, '') };
  });
}

/**
 * If a scenario stopped at a `todo`, adds the location of every `todo` in that step to the result.
 * The locations are in suggested implementation order: by file, with helpers before their callers.
 */
export function addFirstTodo(row: GradedScenario, lab: Lab, readFile: ReadLabFile): GradedScenario {
  const step = row.failure?.step;
  if (!row.failure || step === undefined) return row;
  const { files = [] } = lab.parts.find(({ steps }) => steps.some(({ id }) => id === step)) ?? {};
  const hits = files
    .map((name) => readFile(name))
    .flatMap(({ file, text }) =>
      findTodos(text, step).map(({ above, ...todo }) => ({ above, place: { file, ...todo } })),
    );
  const [first] = hits;
  if (!first) return row;
  const callsAnother = ({ above }: { above: string }): number =>
    Number(hits.some(({ place }) => place.name !== '' && above.includes(`${place.name}(`)));
  const todos = hits.toSorted((a, b) => callsAnother(a) - callsAnother(b)).map((hit) => hit.place);
  const places = [first.place, ...row.failure.places];
  return { ...row, failure: { ...row.failure, places, todos } };
}

/** Lists the skeleton files that the student has deleted or emptied. */
export const listRemovedFiles = ({ parts }: Lab, readFile: ReadLabFile): string[] =>
  [...new Set(parts.flatMap(({ files }) => files))].filter((name) => !readFile(name).text.trim());
