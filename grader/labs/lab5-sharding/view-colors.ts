import type { EventOf, NodeId, Plain } from '#harness';
import { operationsIn, parseClientReply, parseClientRequest } from '#kit/lab4';
import type { LogCell } from '../../../labs/lab3-raft/types.ts';
import type { ColorKey, Painter } from '../../viewer/lab-view.ts';
import { isFields } from '../../kit/values.ts';
import { configNumber } from './story/map-tracker.ts';
import { parseStep } from './story/wire.ts';

/** Colors a migration step, or a read or write of a configuration, by configuration number. */
export function findCommandColor(command: Plain): ColorKey | undefined {
  if (!isFields(command)) return undefined;
  if (!knownColors.has(command)) {
    knownColors.set(command, findStepNumber(command) ?? findConfigNumber(command));
  }
  return knownColors.get(command);
}

/** Caches by identity: messages, saves and apply events all share one command object. */
const knownColors = new WeakMap<object, ColorKey | undefined>();

/** Finds a migration step in the skeleton's format, at any depth, and returns its `num`. */
function findStepNumber(command: Plain): ColorKey | undefined {
  if (!isFields(command)) return undefined;
  const { step, num } = command;
  if (typeof step === 'string' && typeof num === 'number') return num;
  return Object.values(command)
    .map(findStepNumber)
    .find((one) => one !== undefined);
}

/** The configuration that a command reads or writes. */
function findConfigNumber(command: Plain): ColorKey | undefined {
  for (const { key } of operationsIn(command)) {
    const num = configNumber(key);
    if (num !== undefined) return num;
  }
  return undefined;
}

type Message = { readonly call?: number; readonly args?: Plain };

/**
 * Colors messages by configuration. A migration step gets its own configuration's color, and a
 * client request gets the color of the newest one that the client has read. This makes it easy to
 * spot requests that went to the wrong group because of a stale map.
 */
class ConfigPainter {
  /** The newest configuration that a node has read. */
  readonly #known = new Map<NodeId, ColorKey>();
  readonly #calls = new Map<number, ColorKey | undefined>();
  /** The color of the last request that each node received, as a fallback for its saves. */
  readonly #asked = new Map<NodeId, ColorKey | undefined>();

  #paintRequest(node: NodeId, message: Plain): ColorKey | undefined {
    const entries = (message as { args?: Partial<LogCell> }).args?.entries;
    if (Array.isArray(entries)) return findCommandColor(entries.at(-1)?.command ?? null);
    const request = parseClientRequest(message);
    const about = request && configNumber(request.args.operation.key);
    return parseStep(message)?.args.num ?? about ?? this.#known.get(node);
  }

  paintSend({ node, message }: EventOf<'send'>): ColorKey | undefined {
    const { call = -1, args } = (message ?? {}) as Message;
    if (args === undefined) return this.#calls.get(call);
    const color = this.#paintRequest(node, message);
    this.#calls.set(call, color);
    return color;
  }

  paintDelivery({ node, message }: EventOf<'deliver'>): ColorKey | undefined {
    const { call = -1, args } = (message ?? {}) as Message;
    const color = this.#calls.get(call);
    if (args !== undefined) this.#asked.set(node, color);
    const found = parseClientReply(message)?.reply;
    const isConfig = found?.status === 'ok' && found.answer?.startsWith('{') === true;
    if (isConfig && color !== undefined)
      this.#known.set(node, Math.max(color, this.#known.get(node) ?? 0));
    return color;
  }

  paintSave({ node, cells }: EventOf<'save' | 'durable'>): ColorKey | undefined {
    const { entries } = (cells['log'] ?? {}) as Partial<LogCell>;
    const newest = Array.isArray(entries) ? entries.at(-1)?.command : undefined;
    return newest === undefined ? undefined : (findCommandColor(newest) ?? this.#asked.get(node));
  }
}

export function createPainter(): Painter {
  const painter = new ConfigPainter();
  return (event) => {
    switch (event.type) {
      case 'send':
        return painter.paintSend(event);
      case 'deliver':
        return painter.paintDelivery(event);
      case 'save':
      case 'durable':
        return painter.paintSave(event);
      case 'probe':
        return event.name === 'apply'
          ? findCommandColor((event.data as { readonly command: Plain }).command)
          : undefined;
      default:
        return undefined;
    }
  };
}
