import type { NodeId, Plain, TraceEvent } from '#harness';
import type { LabKit } from '../../../kit/lab-kit.ts';
import type { MonitorFactory } from '../../../kit/monitor.ts';
import type { LabView } from '../../../viewer/lab-view.ts';
import type { MessageLabel, PictureCard } from '../../figures/run/scene.ts';
import type { GameEvent } from '../level.ts';

/** A node's state card, with the actions that the player can take on the node. */
export type GameCard = PictureCard & {
  /** The label for the button that fires the node's timer, such as "Retry". */
  readonly timer: string;
  readonly calls: readonly { method: string; text: string; isDisabled?: boolean }[];
  readonly isClient?: boolean;
};

/**
 * Reconstructs each node's state from a run's events. The events don't include in-memory state, so
 * a tracker relies on knowing how the program works.
 */
export type StateTracker = {
  follow(event: TraceEvent): readonly GameEvent[];
  describe(node: NodeId): GameCard;
};

/** Adapts one system, such as Raft or the bank, to the game. */
export type GameLab = Pick<LabKit, 'labels' | 'createBoot'> &
  Pick<LabView, 'stages'> & {
    /**
     * Checks only the rules that the levels need, since the lab's full set would be too expensive.
     */
    readonly monitor: MonitorFactory;
    readonly roles: Readonly<Record<NodeId, Plain>>;
    /**
     * The rules that the player can break to win, each mapped to the headline shown for the win.
     * Breaking any other rule only shows a hint.
     */
    readonly harms: Readonly<Record<string, string>>;
    /** For each client call, builds the method name and arguments to pass to `World.invoke`. */
    readonly calls: Readonly<
      Record<string, (node: NodeId, nth: number) => readonly [method: string, ...args: Plain[]]>
    >;
    /**
     * The bug-free version of this system. Set only if the bug is selected by `roles`, such as a
     * role that runs the example server, rather than by a mutant program.
     */
    readonly corrected?: GameLab;
    describeMessage(message: Plain): MessageLabel;
    createTracker(): StateTracker;
  };

export const SERVERS: readonly NodeId[] = ['n1', 'n2', 'n3'];

/** Gives all three servers the same role. */
export const createRoles = (role: object = {}): GameLab['roles'] =>
  Object.fromEntries(SERVERS.map((node) => [node, { ...role, servers: SERVERS }]));
