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

/** Tracks node state from a run's events. It infers in-memory state from how the program works. */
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
    /** Maps each rule whose violation wins the game to a headline. Other violations show a hint. */
    readonly harms: Readonly<Record<string, string>>;
    /** For each client call, builds the method name and arguments to pass to `World.invoke`. */
    readonly calls: Readonly<
      Record<string, (node: NodeId, nth: number) => readonly [method: string, ...args: Plain[]]>
    >;
    /** The fixed version of this system, if the bug comes from `roles` instead of a mutant. */
    readonly corrected?: GameLab;
    describeMessage(message: Plain): MessageLabel;
    createTracker(): StateTracker;
  };

export const SERVERS: readonly NodeId[] = ['n1', 'n2', 'n3'];

/** Gives all three servers the same role. */
export const createRoles = (role: object = {}): GameLab['roles'] =>
  Object.fromEntries(SERVERS.map((node) => [node, { ...role, servers: SERVERS }]));
