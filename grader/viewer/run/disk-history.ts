import type { Cells, Millis, NodeId } from '#harness';
import type { TimelineEvent } from '../../../labs/harness/timeline/history.ts';
import type { Comparison } from '../../engine/parent/memory/list-changes.ts';
import { DISK } from '../../engine/parent/memory/list-variables.ts';
import { MAX_ITEMS } from '../../engine/protocol/memory.ts';
import { ValueTable, type Value } from '../../engine/protocol/value-table.ts';
import { findLastUpTo } from './find-last.ts';

type Save = { readonly moment: number; readonly cells: Cells };

/** A node's saves, and its disk after as many of them as have been asked about. */
type Disk = { readonly saves: Save[]; readonly contents: Cells[]; isComplete: boolean };

const OBJECT = { kind: 'object', label: '', skipped: 0 } as const;

function applySave(before: Cells, saved: Cells): Cells {
  const cells = new Map(Object.entries(before));
  for (const [name, value] of Object.entries(saved)) {
    // Only the last cells of a large disk are shown, so make those the most recently saved.
    if (value === null || cells.size > MAX_ITEMS) cells.delete(name);
    if (value !== null) cells.set(name, value);
  }
  return Object.fromEntries(cells);
}

/** Follows each node's disk through the saves that reached it. */
export class DiskHistory {
  readonly #table = new ValueTable();
  readonly #disks = new Map<NodeId, Disk>();

  /** @param completeFrom the time before which some of the run's events may be missing */
  constructor(moments: readonly TimelineEvent[], completeFrom: Millis) {
    for (const [moment, { event }] of moments.entries()) {
      if (event.at < completeFrom) continue;
      if (event.type === 'start' && event.life === 1) this.#find(event.node).isComplete = true;
      if (event.type === 'durable' || (event.type === 'torn' && event.kept))
        this.#find(event.node).saves.push({ moment, cells: event.cells });
    }
  }

  #find(node: NodeId): Disk {
    const disk = this.#disks.get(node) ?? { saves: [], contents: [{}], isComplete: false };
    this.#disks.set(node, disk);
    return disk;
  }

  /** Whether the page has all of a node's saves. Otherwise, its disk may have more cells. */
  isComplete(node: NodeId): boolean {
    return this.#find(node).isComplete;
  }

  listSaves(node: NodeId): number[] {
    return this.#find(node).saves.map(({ moment }) => moment);
  }

  #countSaves(node: NodeId, moment: number): number {
    return findLastUpTo(this.#find(node).saves, moment, (save) => save.moment) + 1;
  }

  /** Returns a node's cells after an event. */
  read(node: NodeId, moment: number): Value {
    const { saves, contents } = this.#find(node);
    const count = this.#countSaves(node, moment);
    for (const { cells } of saves.slice(contents.length - 1, count))
      contents.push(applySave(contents.at(-1) ?? {}, cells));
    return this.#table.read(this.#table.addPlain(contents[count] ?? {}));
  }

  /** Compares a node's disk before and after an event, if that completed a save. */
  compare(node: NodeId, moment: number): Comparison | undefined {
    if (this.#countSaves(node, moment) === this.#countSaves(node, moment - 1)) return undefined;
    const readRoot = (when: number): Value =>
      this.#table.read(this.#table.add(OBJECT, [[DISK, this.read(node, when).id]]));
    const before = { lasting: readRoot(moment - 1) };
    return { before, after: { lasting: readRoot(moment) }, writes: [] };
  }
}
