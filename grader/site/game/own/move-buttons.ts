/** Lists the moves that the player can make in a game on their own program. */
import type { NodeId } from '#harness';
import type { MoveButton } from './position.ts';
import type { ManualCluster } from './manual-cluster.ts';
import type { BoardLab } from './board-lab.ts';
import type { Message } from './manual-network.ts';

export class MoveButtons {
  readonly #cluster: ManualCluster;
  readonly #lab: BoardLab;
  readonly #step: string;

  constructor(cluster: ManualCluster, lab: BoardLab, step: string) {
    this.#cluster = cluster;
    this.#lab = lab;
    this.#step = step;
  }

  ofNode(node: NodeId): MoveButton[] {
    const isDown = !this.#cluster.isUp(node);
    const calls = this.#lab.listCalls(node).map((call): MoveButton => {
      const { name, text, title, from, invocation } = call;
      const isEarly = from > this.#step;
      return {
        text,
        title: isEarly ? `This needs step ${from}` : title,
        move: { do: 'call', node, name },
        isDisabled: isEarly || call.isDisabled || isDown || !this.#cluster.isUp(invocation[0]),
      };
    });
    const timer: MoveButton = {
      text: 'Timer',
      title: `Run ${node}’s clock until it sends something`,
      move: { do: 'timeout', node },
      isDisabled: isDown,
    };
    const wait: MoveButton = {
      text: 'New term',
      title: `Run ${node}’s clock until it saves a new term, losing the requests that it resends`,
      move: { do: 'wait', node },
    };
    const life: MoveButton = isDown
      ? { text: 'Restart', title: `Restart ${node} from its disk`, move: { do: 'restart', node } }
      : { text: 'Crash', title: `Stop ${node} and erase its memory`, move: { do: 'crash', node } };
    const waits = !isDown && this.#lab.isCandidate?.(node) ? [wait] : [];
    return [...calls, timer, life, ...this.#isolate(node), ...waits];
  }

  #isolate(node: NodeId): MoveButton[] {
    const { roles, clients } = this.#lab;
    const others = Object.keys(roles).filter((one) => one !== node && !clients.includes(one));
    if (others.length < 2 || clients.includes(node)) return [];
    const isCut = others.every((other) => this.#cluster.network.isCut(node, other));
    const title = `${isCut ? 'Repair' : 'Cut'} the links between ${node} and the other servers`;
    const text = isCut ? 'Reconnect' : 'Cut off';
    return [{ text, title, move: { do: isCut ? 'heal' : 'cut', node, others } }];
  }

  ofLink(node: NodeId, other: NodeId): MoveButton {
    const isCut = this.#cluster.network.isCut(node, other);
    const text = `${isCut ? 'Repair' : 'Cut'} the link between ${node} and ${other}`;
    return { text, title: text, move: { do: isCut ? 'heal' : 'cut', node, others: [other] } };
  }

  ofMessage({ send: { id, node: from, to, number }, state }: Message): MoveButton[] {
    const name = { from, to, number };
    const deliver = { text: 'Deliver', title: 'Deliver only this message' };
    if (state === 'held') return [{ ...deliver, move: { do: 'release', ...name } }];
    if (state !== 'flying') return [];
    const isDisabled = this.#cluster.network.messages.some(
      (other) => other.state === 'held' && other.send.id === id,
    );
    const hold = { text: 'Hold', title: 'Hold it until you deliver it', isDisabled };
    const copy = { text: 'Copy', title: 'Keep a copy to deliver later', isDisabled };
    return [
      { ...deliver, move: { do: 'deliver', ...name } },
      { text: 'Lose', title: 'Drop this message', move: { do: 'lose', ...name } },
      { ...hold, move: { do: 'hold', ...name } },
      { ...copy, move: { do: 'copy', ...name } },
    ];
  }
}
