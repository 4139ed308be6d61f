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

/** A notable event in a run, used to narrate the game and to track progress through a level. */
export type GameEvent = {
  readonly kind: string;
  readonly node: NodeId;
  /** The narration, or an empty string if the diagram already makes the event clear. */
  readonly text: string;
  /** A Raft term or a Paxos ballot. */
  readonly term?: number;
  /** The event's subject, such as a log entry, a value, or the candidate that got a vote. */
  readonly value?: string;
};

export type Step = {
  readonly text: string;
  /** A general hint. It can be shown in any game state, so it mustn't name a button or server. */
  readonly tip: string;
  /**
   * The buttons to recommend, best first, such as 'next, timeout n1'. Each item matches the start
   * of a button's key. Setting this makes the step a tutorial step, which shows its advice without
   * waiting for the player to ask.
   */
  readonly cue?: string;
  /** The kinds of event that complete the step. Unset for the last step, which is the win. */
  readonly by?: string | readonly string[];
  /** An extra condition on the event. `before` has the events that completed earlier steps. */
  readonly when?: (one: GameEvent, before: GameEvent[], all: readonly GameEvent[]) => boolean;
};

export type Level = {
  readonly id: string;
  readonly title: string;
  readonly system: 'exampleBank' | 'bank' | 'raft' | 'paxos' | 'register';
  /**
   * The buggy program's name in the lab's `mutants/` folder. Defaults to the reference solution.
   */
  readonly mutant?: string;
  /** Background on the system, for players who haven't read the notes. */
  readonly setting?: string;
  readonly mistake: string;
  readonly goal: string;
  /** The kinds of move that are unavailable in this level. */
  readonly without?: readonly string[];
  readonly maxCalls?: number;
  readonly steps: readonly Step[];
  /** Shown at the end of the level. Explains how the real protocol avoids the bug. */
  readonly lesson: string;
  /** The note section to read: a file name in `notes/` without its extension, and an anchor. */
  readonly note: readonly [name: string, anchor: string];
  /** A winning sequence of moves, in the same format as a game link. */
  readonly solution?: string;
};

/** Counts how many of a level's steps the events complete, in order. */
export function countSteps(steps: readonly Step[], all: readonly GameEvent[]): number {
  const extend = (before: GameEvent[], from: number): number => {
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
      // If no later step has a condition, the earliest match is the best, so don't backtrack.
      if (!steps.slice(before.length + 1).some(({ when }) => when)) break;
    }
    return most;
  };
  return extend([], 0);
}
