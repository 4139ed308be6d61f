import type { Model, NodeId, Plain } from '#harness';

/** A call to a node, which is a model's input. */
export type Call = {
  readonly node: NodeId;
  readonly method: string;
  readonly args: readonly Plain[];
};

/** What a service does when its calls run one at a time. */
export type CallModel<State extends Plain> = Model<State, Call, Plain>;
