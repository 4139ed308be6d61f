/** E1: "You may ignore a field added at the top level if your code never reads it." */
import { canonical, type NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab1-rpc/node.ts';
import type { Message } from '../../../../../labs/lab1-rpc/types.ts';
import { parts } from '../../../../../solutions/lab1-rpc/index.ts';
import { SealedNet } from '../../../../../solutions/lab1-rpc/sealed-net.ts';

const FIELDS: ReadonlySet<string> = new Set(['kind', 'id', 'method', 'args', 'result', 'extra']);

class KnownFieldsNet extends SealedNet {
  protected override sealedText(from: NodeId, to: NodeId, message: Message): string {
    const known = Object.entries(message).filter(([field]) => FIELDS.has(field));
    return canonical({ from, to, message: Object.fromEntries(known) });
  }
}

export const start = startWith({ ...parts, sealedNet: (...args) => new KnownFieldsNet(...args) });
