import { todo, type Net, type NodeId } from '#harness';
import type { Keys } from '../../../../../labs/lab1-rpc/types.ts';

/** A stub: the alternate solutions skip Part E, the optional challenge. */
export function sealedNet(net: Net, self: NodeId, keys: Keys): Net {
  void [net, self, keys];
  return todo('E1');
}
