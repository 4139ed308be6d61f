import type { Change, Comparison } from '../../engine/parent/memory/list-changes.ts';
import { findChild, joinPath } from '../../engine/parent/memory/pair-children.ts';
import type { Value } from '../../engine/protocol/value-table.ts';

export type ComparedVariable = Omit<Change, 'lines'>;

/** Objects are opened down to this level, where a group of variables is level 1. */
const MAX_LEVEL = 4;
const MAX_FIELDS = 20;

/** Pairs up the variables of two copies. It opens the objects that differ, but no collections. */
function listVariables(variable: ComparedVariable, level: number): ComparedVariable[] {
  const { path, before, after } = variable;
  const names = new Set([before, after].flatMap((value) => [...(value?.children.keys() ?? [])]));
  const isDifferentObject =
    before !== after && before?.kind === 'object' && after?.kind === 'object';
  const isOpened = isDifferentObject && level < MAX_LEVEL && names.size <= MAX_FIELDS;
  if (level > 1 && (!isOpened || names.size === 0)) return [variable];

  return [...names].flatMap((name) => {
    const child = {
      path: joinPath(path, (after ?? before) as Value, name),
      before: findChild(before, name),
      after: findChild(after, name),
    };
    return listVariables(child, level + 1);
  });
}

/** Sorts a node's variables by whether they have the same value after a restart. */
export function compareRestart({
  before,
  after,
}: Comparison): Readonly<Record<'changed' | 'same' | 'calls', readonly ComparedVariable[]>> {
  const list = (root: 'lasting' | 'waiting'): ComparedVariable[] =>
    listVariables({ path: '', before: before?.[root], after: after[root] }, 0);
  const isSame = (variable: ComparedVariable): boolean => variable.before === variable.after;
  const [lasting, waiting] = [list('lasting'), list('waiting')];
  const changed = lasting.filter((variable) => !isSame(variable));
  const calls = waiting.filter((variable) => !isSame(variable));
  const same = [...lasting, ...waiting].filter(isSame);
  // A program may keep all of its state in a main loop.
  return changed.length > 0 ? { changed, same, calls } : { changed: calls, same, calls: [] };
}
