import type { NodeId, Plain, TraceEvent } from '#harness';
import type { LabView } from '../../../viewer/lab-view.ts';
import type { PictureCard } from '../../figures/run/scene.ts';
import type { Verdict } from '../run/play-game.ts';

/** The arguments for `World.invoke`. */
export type Invocation = readonly [node: NodeId, method: string, ...args: Plain[]];

/** A button that makes a call as a client. */
export type CallButton = {
  readonly name: string;
  readonly text: string;
  readonly title: string;
  /** The step that the call needs. */
  readonly from: string;
  readonly isDisabled?: boolean;
  readonly invocation: Invocation;
};

/**
 * Adapts a lab to one game on a student's program. It may rely only on what the assignment
 * requires of every program, since the student chooses the design.
 */
export type BoardLab = Pick<LabView, 'stages' | 'createPainter'> & {
  readonly roles: Readonly<Record<NodeId, Plain>>;
  /** The nodes that make calls. `roles` needn't have all of them. */
  readonly clients: readonly NodeId[];
  /** The rules whose violation a client can notice, each with that harm in plain words. */
  readonly harms: Readonly<Record<string, string>>;
  /** Takes every event in order, and returns sentences about those that are worth telling. */
  follow(event: TraceEvent): readonly string[];
  describe(node: NodeId): PictureCard;
  /** A message's short name, if it has one. */
  nameMessage(message: Plain): string | undefined;
  listCalls(node: NodeId): readonly CallButton[];
  /** Whether the node is running an election, which it may retry many times before it gives up. */
  isCandidate?(node: NodeId): boolean;
  /** A harm that the lab's rules would notice late or never. */
  readonly harm?: Verdict | undefined;
  /** The step from which a program must keep this rule in spite of the faults so far. */
  findNeededStep(rule: string): string;
  /** Traffic that passes without the player. */
  readonly routine?: {
    includes(message: Plain): boolean;
    /** The node whose timer has to fire for that traffic to go on, if any. */
    findTimer(canTalk: (a: NodeId, b: NodeId) => boolean): NodeId | undefined;
  };
  /** The calls that read a running node's state for its card, after each move. */
  listInspections?(node: NodeId): readonly Invocation[];
};

/** @param step the last step that the student has written */
export type CreateBoardLab = (step: string) => BoardLab;
