/** Part E (challenge). A network wrapper that drops forged and altered messages. */
import { canonical, mac, type Net, type NodeId, type Plain } from '#harness';
import { isMessage, type Keys, type Message } from '../../labs/lab1-rpc/types.ts';

/** The `extra` field of a sealed message: the seal and the original `extra`. */
type SealedExtra = { readonly seal: string; readonly extra?: Plain };

/**
 * A seal (a MAC) shows that a holder of the key wrote this message, for this direction. It doesn't
 * encrypt: an eavesdropper learns every method, account, amount and balance. Nor does it prevent
 * replays, but the duplicate detection from parts B and C keeps a call from taking effect twice.
 */
export class SealedNet implements Net {
  readonly #net: Net;
  protected readonly self: NodeId;
  protected readonly keys: Keys;

  constructor(net: Net, self: NodeId, keys: Keys) {
    this.#net = net;
    this.self = self;
    this.keys = keys;
  }

  // ---- Policy: what to do ----

  /** Each pair of nodes has its own key. With one shared key, nodes could impersonate others. */
  protected keyFor(peer: NodeId): string | undefined {
    return Object.hasOwn(this.keys, peer) ? this.keys[peer] : undefined;
  }

  /**
   * Covers the whole message and its direction. Both nodes have the same key, so without `from` and
   * `to` an attacker could reflect a request back to its sender. `canonical` ensures that different
   * messages produce different strings, which plain concatenation wouldn't.
   */
  protected sealedText(from: NodeId, to: NodeId, message: Message): string {
    return canonical({ from, to, message });
  }

  private seal(key: string, from: NodeId, to: NodeId, message: Message): Message {
    const { extra } = message;
    const sealed: SealedExtra = {
      seal: mac(key, this.sealedText(from, to, message)),
      ...(extra !== undefined && { extra }),
    };
    return { ...message, extra: sealed };
  }

  /** The message without its seal; undefined if this is not a sealed message. */
  private unseal(received: Message): Message | undefined {
    const { extra: sealed, ...rest } = received;
    if (typeof sealed !== 'object' || sealed === null || !('seal' in sealed)) return undefined;
    const { extra } = sealed as SealedExtra;
    const message = extra === undefined ? rest : { ...rest, extra };
    return isMessage(message) ? message : undefined;
  }

  /**
   * Reseals the message and compares the result with what arrived, so that an attacker can't add a
   * field that the seal doesn't cover.
   */
  private isGenuine(received: Message, message: Message, from: NodeId): boolean {
    const key = this.keyFor(from);
    return (
      key !== undefined &&
      canonical(this.seal(key, from, this.self, message)) === canonical(received)
    );
  }

  protected openSealed(received: unknown, from: NodeId): Message | undefined {
    if (!isMessage(received)) return undefined;
    const message = this.unseal(received);
    return message && this.isGenuine(received, message, from) ? message : undefined;
  }

  // ---- Actions: carrying it out ----

  /** Drops a message to a peer that has no key, as if that node didn't exist. */
  send(to: NodeId, message: Plain): void {
    if (!isMessage(message)) throw new TypeError('only a message can be sealed');
    const key = this.keyFor(to);
    if (key !== undefined) this.#net.send(to, this.seal(key, this.self, to, message));
  }

  receive(receiver: (message: unknown, from: NodeId) => void): void {
    this.#net.receive((received, from) => {
      const message = this.openSealed(received, from);
      if (message) receiver(message, from);
    });
  }
}

export function sealedNet(net: Net, self: NodeId, keys: Keys): Net {
  return new SealedNet(net, self, keys);
}
