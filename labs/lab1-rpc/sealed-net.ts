/** Part E (challenge). A network wrapper that drops forged and altered messages. */
import { todo, type Net, type NodeId } from '#harness';
import type { Keys } from './types.ts';

/**
 * Returns a `Net` that adds a seal (a message authentication code) to each outgoing message and
 * verifies the seal on each incoming one. The client and server from parts A to D must run on it
 * unchanged. #harness provides `mac(key, text)` and `canonical(plain)`. `keys[peer]` is a secret
 * known only to this node and that peer.
 */
export function sealedNet(net: Net, self: NodeId, keys: Keys): Net {
  return todo('E1');
}
