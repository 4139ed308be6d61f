import { todo, type Net, type NodeId } from '#harness';
import type { Keys } from '../../../../../labs/lab1-rpc/types.ts';

/** The alternates don't implement the challenge. */
export function sealedNet(net: Net, self: NodeId, keys: Keys): Net {
  void [net, self, keys];
  return todo('E1');
}
