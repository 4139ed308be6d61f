/** Part E (challenge). A network wrapper that drops forged and altered messages. */
import { canonical, mac, type Net, type NodeId, type Plain } from '#harness';
import { findOwn } from '../../../../../labs/lab1-rpc/bank.ts';
import type { Keys } from '../../../../../labs/lab1-rpc/types.ts';

type Fields = { readonly [field: string]: Plain };

export function sealedNet(net: Net, self: NodeId, keys: Keys): Net {
  // A seal hides nothing: an eavesdropper reads every ID, method, argument and result.
  return {
    send(to: NodeId, message: Plain): void {
      const key = findOwn(keys, to);
      if (!key) return;
      net.send(to, { ...(message as Fields), seal: mac(key, canonical([self, to, message])) });
    },
    receive(receiver: (message: unknown, from: NodeId) => void): void {
      net.receive((datagram, from) => {
        if (typeof datagram !== 'object' || datagram === null) return;
        const key = findOwn(keys, from);
        if (!key) return;
        const { seal, ...message } = datagram as Fields;
        if (seal === mac(key, canonical([from, self, message]))) receiver(message, from);
      });
    },
  };
}
