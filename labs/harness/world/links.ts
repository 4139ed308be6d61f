import { MAX_DATAGRAM, type NodeId } from '../env.ts';
import type { LinkRandomStreams } from '../faults/fates.ts';
import type { LinkDials } from '../data/datagram.ts';
import { hashText, RandomStream } from '../data/random.ts';

/** The bandwidth for large messages on links that don't set one, in bytes per second. */
const LARGE_MESSAGE_BANDWIDTH = 125e6;

/** The state of a one-way network link between two nodes. */
export type Link = {
  readonly from: NodeId;
  readonly to: NodeId;
  /** A hash of the two endpoints, which is mixed into the run's overall hash (`RunDigest`). */
  readonly hash: number;
  sentCount: number;
  /** Settings that override the network's. */
  settings: LinkDials | undefined;
  /** The number of faults blocking this link. It works again when all of them have ended. */
  cutCount: number;
  /** When the link will finish sending its queued bytes, in µs. */
  freeAt: number;
  readonly streams: LinkRandomStreams;
};

function createLink(seed: string, from: NodeId, to: NodeId): Link {
  const name = `${from}>${to}`;
  const createStream = (label: string) => new RandomStream(seed, label, name);
  // Each label seeds its stream, so changing a label would change the outcome of every seed.
  const streams = {
    loss: createStream('loss'),
    duplicate: createStream('copy'),
    latency: createStream('latency'),
    reorder: createStream('late'),
    delay: createStream('lateness'),
    tie: createStream('tie'),
  };
  const hash = hashText(name);
  return { from, to, hash, sentCount: 0, settings: undefined, cutCount: 0, freeAt: 0, streams };
}

/** A network's links, created on demand. */
export class Links {
  readonly #seed: string;
  readonly #links = new Map<NodeId, Map<NodeId, Link>>();

  constructor(seed: string) {
    this.#seed = seed;
  }

  get(from: NodeId, to: NodeId): Link {
    let links = this.#links.get(from);
    if (!links) this.#links.set(from, (links = new Map()));
    let link = links.get(to);
    if (!link) links.set(to, (link = createLink(this.#seed, from, to)));
    return link;
  }
}

/**
 * Queues a message, and returns when its last byte leaves (in µs), or undefined if the queue is
 * full. With unlimited bandwidth, a datagram takes no time but still waits behind large messages.
 */
export function reserveBandwidth(link: Link, settings: LinkDials, bytes: number, now: number) {
  const start = Math.max(now, link.freeAt);
  if (settings.bandwidth === undefined && bytes <= MAX_DATAGRAM) return start;
  const { bandwidth = LARGE_MESSAGE_BANDWIDTH, queue = Infinity } = settings;
  const queuedBytes = ((start - now) * bandwidth) / 1e6;
  if (queuedBytes + bytes > queue) return undefined;
  link.freeAt = start + Math.round((bytes / bandwidth) * 1e6);
  return link.freeAt;
}
