import type { NodeId } from '#harness';

export const GAME_PAGE = 'break-it.html';

/** The lab in which students build each system. */
export const LAB_OF: Readonly<Record<Level['system'], string>> = {
  exampleBank: 'lab1',
  bank: 'lab1',
  raft: 'lab3',
  paxos: 'lab7',
  register: 'lab7',
};

/** Something that a run has shown, for the player to read and for a level to count. */
export type Happening = {
  readonly kind: string;
  readonly node: NodeId;
  /** Empty if the picture says it well enough. */
  readonly text: string;
  /** A term, or a ballot. */
  readonly term?: number;
  /** What it is about: an entry, a value, or the candidate of a vote. */
  readonly value?: string;
};

export type Step = {
  readonly text: string;
  /** The idea behind the step. It must hold in any position, so it names no button or server. */
  readonly tip: string;
  /**
   * Marks a tutorial step, whose advice is always shown. Lists key prefixes of the buttons that
   * make progress, best first.
   */
  readonly cue?: string;
  /** The kind of happening that achieves it. The last step has none: it is the harm. */
  readonly by?: string | readonly string[];
  /** @param before what has achieved the earlier steps */
  readonly when?: (one: Happening, before: Happening[], all: readonly Happening[]) => boolean;
};

export type Level = {
  readonly id: string;
  readonly title: string;
  readonly system: 'exampleBank' | 'bank' | 'raft' | 'paxos' | 'register';
  /** The file of the program, in the mutants of its lab. Without one, it is the solution. */
  readonly mutant?: string;
  /** What the system does, for a player who has read no note. */
  readonly setting?: string;
  readonly mistake: string;
  readonly goal: string;
  /** The moves that are not offered yet. */
  readonly without?: readonly string[];
  readonly maxCalls?: number;
  readonly steps: readonly Step[];
  /** Why the real protocol has the rule. */
  readonly lesson: string;
  /** Where a note teaches it: a file of `notes/` without its ending, and an anchor. */
  readonly note: readonly [name: string, anchor: string];
  /** A winning game, as the moves of its link. */
  readonly solution?: string;
};

/** How many of the steps a run has achieved, in their order. */
export function countSteps(steps: readonly Step[], all: readonly Happening[]): number {
  const extend = (before: Happening[], from: number): number => {
    const step = steps[before.length];
    let most = before.length;
    for (const [i, one] of all.entries()) {
      if (
        i < from ||
        ![step?.by].flat().includes(one.kind) ||
        step?.when?.(one, before, all) === false
      )
        continue;
      most = Math.max(most, extend([...before, one], i + 1));
      // Without a condition after it, a later happening can achieve nothing more.
      if (!steps.slice(before.length + 1).some(({ when }) => when)) break;
    }
    return most;
  };
  return extend([], 0);
}
