/** Turns a copy of a node's values into text, and marks what differs from the copy before it. */
import { CONSTANTS } from '../../protocol/memory.ts';
import type { Value } from '../../protocol/value-table.ts';
import type { Snapshot } from './list-changes.ts';
import { findChild, isUnknown, joinPath, pairChildren } from './pair-children.ts';
import { previewCopy } from './preview-copy.ts';

/** A variable, a field, an item of a collection, or a group of variables. */
export type Variable = {
  readonly name: string;
  /** The name with those of its owners, as in `RaftServer.log[3]`. */
  readonly path: string;
  /** The value in one line, which may leave out some of its children. */
  readonly text: string;
  /** Whether the last event or move changed it. */
  readonly isChanged: boolean;
  /** Whether to list its children without being asked. */
  readonly isOpen: boolean;
  /** How many items are left out before `children`. */
  readonly skipped: number;
  readonly hasChildren: boolean;
  readonly children: readonly Variable[];
};

export type NodeState = {
  /** The node's memory, with a group for each object, closure or file that holds variables. */
  readonly lasting: readonly Variable[];
  /** A group for each waiting call, and the number of older calls that are left out. */
  readonly waiting: readonly Variable[];
  readonly skippedCalls: number;
  readonly disk: readonly Variable[];
  readonly skippedCells: number;
};

/** The first part of the path of a cell on disk. */
export const DISK = 'disk';

const FEW_FIELDS = 3;

function listVariables(parent: Value, earlier: Value | undefined, path: string): Variable[] {
  const isByPosition = parent.kind === 'list' || parent.kind === 'set';
  const changedItems = isByPosition
    ? pairChildren(earlier, parent).filter(({ after }) => after)
    : [];
  return [...parent.children].map(([name, value]) => {
    // An item that has only moved is the same.
    const item = changedItems.find((pair) => pair.name === name) ?? { before: value };
    const before = isByPosition ? item.before : findChild(earlier, name);
    const ownPath = joinPath(path, parent, name);
    return {
      name,
      path: ownPath,
      text: value.kind === 'leaf' ? value.label : previewCopy(value),
      isChanged: before !== value && !isUnknown(before) && !isUnknown(value),
      isOpen:
        value.kind === 'object' && parent.kind === 'object' && value.children.size > FEW_FIELDS,
      skipped: value.skipped,
      hasChildren: value.children.size > 0,
      // Most of the tree is never unfolded.
      get children() {
        return listVariables(value, before, ownPath);
      },
    };
  });
}

/** Lists a node's groups of variables. The constants are open only if changed, or alone. */
const listGroups = (root: Value, earlier: Value | undefined): Variable[] =>
  listVariables(root, earlier, '').map((group, _, { length }) =>
    Object.assign(group, { isOpen: group.name !== CONSTANTS || group.isChanged || length === 1 }),
  );

/** A copy, and the earlier one against which its changes are marked. */
export type Marked<T> = { readonly now: T; readonly before: T | undefined };

/** @param memory undefined if the node is down, or its memory isn't known */
export function describeNodeState(
  memory: Marked<Snapshot> | undefined,
  disk: Marked<Value> | undefined,
): NodeState {
  const { lasting, waiting } = memory?.now ?? {};
  return {
    lasting: lasting ? listGroups(lasting, memory?.before?.lasting) : [],
    waiting: waiting ? listVariables(waiting, memory?.before?.waiting, '') : [],
    skippedCalls: waiting?.skipped ?? 0,
    disk: disk ? listVariables(disk.now, disk.before, DISK) : [],
    skippedCells: disk?.now.skipped ?? 0,
  };
}
