/** What a cluster and the processes of its nodes tell each other. */
import type { Bug, Millis, NodeId, Plain } from '#harness';
import type { Addresses, RealNode } from '../../labs/harness/real/index.ts';
import type { NodeRow } from '../kit/cluster-lab.ts';

export type StartNode = {
  readonly type: 'start';
  readonly id: NodeId;
  readonly role: Plain;
  readonly folder: string;
  readonly addresses: Addresses;
  readonly slower: number;
  readonly diskLatency: Millis;
  readonly keepsTrace: boolean;
  /** The file with the program's bundle. */
  readonly program: string;
};

export type ToNode =
  | StartNode
  /** All others are listening: the program may start. */
  | { readonly type: 'go' }
  | {
      readonly type: 'invoke';
      readonly call: number;
      readonly method: string;
      readonly args: readonly Plain[];
    }
  /** From now on the node's disk writes nothing more. */
  | { readonly type: 'hang-disk' }
  | { readonly type: 'cut-off'; readonly nodes: readonly NodeId[] };

export type FromNode =
  | { readonly type: 'listening' }
  | { readonly type: 'return'; readonly call: number; readonly value: Plain }
  | {
      readonly type: 'row';
      readonly life: number;
      readonly row: NodeRow;
      readonly memory: number;
      readonly disk: RealNode['disk'];
    }
  /** The machine gave the process no time for so many ms. */
  | { readonly type: 'delayed'; readonly ms: Millis }
  /** It ends now, and says why: in a sentence, or by what its program threw. */
  | { readonly type: 'failed'; readonly text: string }
  | { readonly type: 'bug'; readonly where: string; readonly error: Bug };
