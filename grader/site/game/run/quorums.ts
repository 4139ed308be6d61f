/** Lab 7 in the game: three servers that agree on a drink with Paxos, or replicate a register. */
import type { EventOf, NodeId, Plain, TraceEvent } from '#harness';
import { ANSWER_RULES, AnswerRules } from '../../../labs/lab7-project/rules/answer-rules.ts';
import { createServerBoot } from '../../../labs/lab7-project/story/boot.ts';
import { labels } from '../../../labs/lab7-project/story/labels.ts';
import type { Chip } from '../../../viewer/lab-view.ts';
import type { MessageLabel } from '../../figures/run/scene.ts';
import type { GameEvent } from '../level.ts';
import { createRoles, type GameCard, type GameLab, type StateTracker } from './game-lab.ts';

/** The fields that can appear in the reference solution's messages and stored state. */
type Fields = {
  readonly ballot?: number;
  readonly promised?: number;
  readonly refused?: number;
  readonly value?: string | null;
  readonly accepted?: Fields | null;
  readonly copy?: Fields;
};
type Message = Fields & { kind: string; method?: string; args?: Fields; reply?: Fields };

const DRINKS: Readonly<Record<NodeId, string>> = { n1: 'tea', n2: 'coffee', n3: 'juice' };
const nameWrite = (nth: number): string => `v${nth}`;
const nameValue = (value: Plain | undefined): string => (value as string | null) ?? 'nothing';

/**
 * Creates a colored chip for a value. Paxos values and ballots are both colored by their proposer
 * (a ballot's last digit is the proposer's number). Register values are colored by write number.
 */
function paintValue(value: string | null | undefined): Chip {
  const color = Object.values(DRINKS).indexOf(value ?? '') + 1 || Number(value?.slice(1));
  return { text: nameValue(value), ...(color > 0 && { color }) };
}

const paintSaved = (value: Fields['value']): Chip => ({ ...paintValue(value), stage: 'kept' });

function describeMessage(message: Plain): MessageLabel {
  const { kind, method, args, reply = {}, value } = message as Message;
  const about = (words: string, one: Fields['value'], note = ''): MessageLabel => {
    const { text, color } = paintValue(one);
    return { text: `${words} ${text}`, note, color };
  };
  const ballot = args?.ballot ?? reply.promised ?? 0;
  const ofBallot = { note: `ballot ${ballot}`, color: ballot % 10 };
  if (kind === 'Decided') return about('Decided:', value);
  if (reply.refused) return { text: 'Refused', note: `I promised ${reply.refused}` };
  if (method === 'Prepare' && args) return { text: 'Promise me', ...ofBallot };
  if (method === 'Prepare') {
    const detail = `I have accepted ${nameValue(reply.accepted?.value)}`;
    return { text: 'I promise', ...ofBallot, detail };
  }
  if (method === 'Accept')
    return args ? about('Accept', args.value, ofBallot.note) : { text: 'Accepted' };
  if (method === 'Query') return args ? { text: 'Your value?' } : about('I have', reply.value);
  return args ? about('Store', args.copy?.value) : { text: 'Stored' };
}

type Server = {
  disk: Fields;
  /** The highest ballot promised, which may not have been saved to disk. */
  promised: number;
  /** The decided value, if this server has learned it. It is lost in a crash. */
  decided?: Fields['value'] | undefined;
  calls: { readonly call: number; readonly text: string; answer?: Chip }[];
};

class QuorumTracker implements StateTracker {
  readonly #isPaxos: boolean;
  readonly #servers = new Map<NodeId, Server>();
  #writes = 0;

  constructor(isPaxos: boolean) {
    this.#isPaxos = isPaxos;
  }

  #get(node: NodeId): Server {
    const server = this.#servers.get(node) ?? { disk: {}, promised: 0, calls: [] };
    this.#servers.set(node, server);
    return server;
  }

  follow(event: TraceEvent): GameEvent[] {
    if (!('node' in event)) return [];
    const { node } = event;
    const server = this.#get(node);
    switch (event.type) {
      case 'deliver':
        server.decided ??= (event.message as Message).value;
        return [];
      case 'crash':
        server.decided = undefined;
        server.promised = server.disk.promised ?? 0;
        server.calls = server.calls.filter(({ answer }) => answer);
        return [];
      case 'durable':
        return this.#followSave(node, server, Object.values(event.cells)[0] as Fields);
      case 'send':
        return this.#followSend(server, event);
      case 'invoke': {
        const { method, args, call } = event;
        const text =
          method === 'get' ? 'read' : `${method.replace('put', 'write')} ${args[1] as string}`;
        this.#writes += Number(method === 'put');
        server.calls.push({ call, text });
        const known = server.decided ? ' It already knows the decision and replies directly.' : '';
        return [{ kind: method, node, text: `A client asks ${node} to ${text}.${known}` }];
      }
      case 'return':
        return this.#followAnswer(server, event);
      default:
        return [];
    }
  }

  #followAnswer(server: Server, { node, call, method, value }: EventOf<'return'>): GameEvent[] {
    const answer = method === 'put' ? { text: 'done' } : paintValue(value as string | null);
    for (const one of server.calls) if (one.call === call) one.answer = answer;
    const said = { put: 'the write is done', get: `the value is ${answer.text}` }[method];
    const text = `${node} tells its client: ${said ?? `we chose ${answer.text}`}.`;
    return [{ kind: `answers ${method}`, node, text, value: answer.text }];
  }

  #followSave(node: NodeId, server: Server, cell: Fields): GameEvent[] {
    const before = server.disk;
    server.disk = cell;
    const value = nameValue((cell.accepted ?? cell).value);
    if (!this.#isPaxos) return [{ kind: 'stores', node, text: `${node} stores ${value}.`, value }];
    const term = cell.accepted?.ballot;
    if (term === undefined || term === before.accepted?.ballot) return [];
    server.promised = term;
    return [
      { kind: 'accepts', node, text: `${node} accepts ${value} in ballot ${term}.`, value, term },
    ];
  }

  #followSend(server: Server, { node, message }: EventOf<'send'>): GameEvent[] {
    const { method, args, reply, value } = message as Message;
    server.decided ??= value;
    const text = `${node} refuses: it has promised ballot ${reply?.refused}.`;
    if (reply?.refused) return [{ kind: 'denies', node, text }];
    const term = args?.ballot ?? reply?.promised ?? 0;
    if (method !== 'Prepare' || term <= server.promised) return [];
    server.promised = term;
    if (args) return [];
    return [{ kind: 'promises', node, text: `${node} promises ballot ${term}.`, term }];
  }

  describe(node: NodeId): GameCard {
    const { disk, promised, decided, calls } = this.#get(node);
    const chips = calls.slice(-2).map(({ text, answer }): Chip => {
      if (!answer) return { text: `${text} …`, stage: 'begun' };
      return {
        ...answer,
        text: `${this.#isPaxos ? 'we chose' : `${text}:`} ${answer.text}`,
        stage: 'done',
      };
    });
    const hasTimer = calls.some(({ answer }) => !answer);
    const card = {
      node,
      title: node,
      summary: decided ? `knows: ${decided}` : '',
      hasTimer,
      timer: 'Retry',
    };
    const client = { name: 'client', chips };
    if (!this.#isPaxos)
      return {
        ...card,
        lines: [{ name: 'value', chips: disk.value ? [paintSaved(disk.value)] : [] }, client],
        calls: [
          { method: 'write', text: `Write ${nameWrite(this.#writes + 1)}` },
          { method: 'read', text: 'Read' },
        ],
      };
    const stage = disk.promised === promised ? 'kept' : 'begun';
    const promise: Chip = { text: `ballot ${promised}`, color: promised % 10, stage };
    return {
      ...card,
      lines: [
        { name: 'promised', chips: promised > 0 ? [promise] : [] },
        { name: 'accepted', chips: disk.accepted ? [paintSaved(disk.accepted.value)] : [] },
        client,
      ],
      calls: [{ method: 'propose', text: `Propose ${DRINKS[node]}`, isDisabled: hasTimer }],
    };
  }
}

const monitor: GameLab['monitor'] = { rules: ANSWER_RULES, create: (it) => new AnswerRules(it) };
const LAB = { monitor, labels, createBoot: createServerBoot, describeMessage };

export const paxos: GameLab = {
  ...LAB,
  stages: { begun: 'only in memory', kept: 'on disk', done: 'told to the client' },
  roles: createRoles({ workload: 'consensus' }),
  harms: { agreement: 'Two clients got different decisions.' },
  calls: { propose: (node) => ['propose', 'drink', DRINKS[node] ?? ''] },
  createTracker: () => new QuorumTracker(true),
};

export const register: GameLab = {
  ...LAB,
  stages: { begun: 'pending', kept: 'on disk', done: 'told to the client' },
  roles: createRoles({ workload: 'register' }),
  harms: { linearizable: 'A read went back in time.' },
  calls: { write: (_, nth) => ['put', 'x', nameWrite(nth)], read: () => ['get', 'x'] },
  createTracker: () => new QuorumTracker(false),
};
