/** Part E (challenge). A network wrapper that drops forged and altered messages. */
import { canonical, mac, type Net, type NodeId } from '#harness';
import { findOwn } from '../../../../../labs/lab1-rpc/bank.ts';
import { isMessage, type Keys } from '../../../../../labs/lab1-rpc/types.ts';

/**
 * Returns a `Net` that adds a seal (a message authentication code) to each outgoing message and
 * verifies the seal on each incoming one. The client and server from parts A to D must run on it
 * unchanged. #harness provides `mac(key, text)` and `canonical(plain)`. `keys[peer]` is a secret
 * known only to this node and that peer.
 */
export function sealedNet(net: Net, self: NodeId, keys: Keys): Net {
  // A seal hides nothing: an eavesdropper reads every ID, method, argument and result.
  return {
    send(to, message) {
      const key = findOwn(keys, to);
      if (key === undefined || !isMessage(message)) return;
      net.send(to, { ...message, seal: mac(key, canonical({ from: self, to, message })) });
    },
    receive(receiver) {
      net.receive((datagram, from) => {
        const key = findOwn(keys, from);
        if (key === undefined || !isMessage(datagram) || !('seal' in datagram)) return;
        const { seal, ...message } = datagram;
        if (seal === mac(key, canonical({ from, to: self, message }))) receiver(message, from);
      });
    },
  };
}
