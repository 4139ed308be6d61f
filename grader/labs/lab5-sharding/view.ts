/** Lab 5's run diagram: each configuration gets a color, and each group shows its shards. */
import type { NodeId, Plain, TraceEvent } from '#harness';
import type { Entry } from '../../../labs/lab3-raft/types.ts';
import type { Config, GroupId, Shard } from '../../../labs/lab5-sharding/types.ts';
import { describeCalls, followCalls, type Calls } from '../../viewer/call-state.ts';
import type { CardLine, Chip, LabView, StateCard } from '../../viewer/lab-view.ts';
import { describeServer, followCluster, type Cluster } from '../lab3-raft/view.ts';
import { describeData, view as kvView } from '../lab4-kv/view.ts';
import type { NodeRole } from './story/boot.ts';
import { formatCommand, labels } from './story/labels.ts';
import { CHECKS } from './view-checks.ts';
import { createPainter, findCommandColor } from './view-colors.ts';
import {
  followDirectory,
  followMessage,
  NO_SHARDS,
  type Holding,
  type Shards,
} from './view-shards.ts';

type State = {
  readonly roles: { readonly [node: NodeId]: NodeRole };
  /** The disks and logs of all servers. */
  readonly servers: Cluster;
  readonly shards: Shards;
  /** The calls made by each controller and client. */
  readonly calls: { readonly [node: NodeId]: Calls };
};

function followShards({ roles, shards }: State, event: TraceEvent): Shards {
  if (event.type === 'probe' && event.name === 'apply') {
    const { command } = event.data as { readonly command: Plain };
    return roles[event.node]?.role === 'directory' ? followDirectory(shards, command) : shards;
  }
  if (event.type !== 'send') return shards;
  const role = roles[event.node];
  return followMessage(shards, role?.role === 'server' ? role.group : undefined, event);
}

function follow(state: State, event: TraceEvent): State {
  if (!('node' in event)) return state;
  const { node } = event;
  const servers = followCluster(state.servers, event);
  const shards = followShards(state, event);
  const isSame = servers === state.servers && shards === state.shards;
  const next = isSame ? state : { ...state, servers, shards };
  if (event.type === 'probe' && event.name === 'role') {
    const role = event.data as NodeRole;
    const calls = 'servers' in role ? {} : { [node]: state.calls[node] ?? [] };
    return {
      ...next,
      roles: { ...state.roles, [node]: role },
      calls: { ...state.calls, ...calls },
    };
  }
  const own = state.calls[node];
  if (!own) return next;
  return { ...next, calls: { ...state.calls, [node]: followCalls(own, event, labels) } };
}

// ---- The map ----

/** The configuration that gave a shard to its owner. */
function findMove(configs: readonly Config[], shard: Shard): number {
  const owner = configs.at(-1)?.shards[shard];
  return configs.findLastIndex((config) => config?.shards[shard] !== owner) + 1;
}

const describeOwners = (configs: readonly Config[]): CardLine => ({
  name: 'owners',
  chips: (configs.at(-1)?.shards ?? []).flatMap((owner, shard): Chip[] => {
    if (owner === null) return [];
    const num = findMove(configs, shard);
    const title = `shard ${shard} belongs to ${owner} since configuration ${num}`;
    return [{ text: `${shard} ${owner}`, color: num, title }];
  }),
});

// ---- The groups ----

const describeShard = (shard: string | number, num: number): Chip => ({
  text: String(shard),
  color: num,
  title: `shard ${shard}, configuration ${num}`,
});

/** Describes a group's shards and data, and the shards that it has yet to receive. */
function describeHoldings({ configs, groups }: Shards, group: GroupId): CardLine[] {
  const held = Object.entries(groups[group] ?? {});
  const select = (stage: Holding['stage']): Chip[] =>
    held.flatMap(([shard, one]) => (one.stage === stage ? [describeShard(shard, one.num)] : []));
  const awaited = (configs.at(-1)?.shards ?? []).flatMap((owner, shard) => {
    if (owner !== group || groups[group]?.[shard]?.stage === 'serving') return [];
    return [describeShard(shard, findMove(configs, shard))];
  });
  const data = Object.assign({}, ...held.map(([, one]) => one.data)) as Holding['data'];
  const optional = [
    { name: 'frozen', chips: select('frozen') },
    { name: 'waits for', chips: awaited },
  ];
  return [
    { name: 'serves', chips: select('serving') },
    ...optional.filter(({ chips }) => chips.length > 0),
    { name: 'data', chips: describeData(data) },
  ];
}

// ---- The cards ----

const describeEntry = ({ command }: Entry): Chip => {
  const color = findCommandColor(command);
  const text = formatCommand(command);
  return { text, ...(color !== undefined && { color }) };
};

/** A single-server group holds no elections, so its card shows no Raft role or term. */
function describeNode(node: NodeId, { roles, servers, shards, calls }: State): StateCard[] {
  const role = roles[node];
  const own = calls[node];
  if (own) return [{ node, title: node, summary: role?.role ?? '', lines: [describeCalls(own)] }];
  const server = servers[node];
  if (!server) return [];
  // A node's `role` probe comes just after its start event.
  if (!role || !('servers' in role)) return [{ node, title: node, summary: '', lines: [] }];
  const card = describeServer(node, server, describeEntry);
  const { badge: _, ...single } = card;
  if (role.role === 'directory') {
    const num = shards.configs.length - 1;
    const badge = { text: `configuration ${num}`, color: num };
    const lines = [describeOwners(shards.configs), ...card.lines];
    return [{ ...single, summary: 'directory', badge, lines }];
  }
  const holdings = describeHoldings(shards, role.group);
  if (role.servers.length === 1)
    return [{ ...single, summary: 'group', lines: [...holdings, ...card.lines] }];
  const group = { title: role.group, summary: role.servers.join(', '), lines: holdings };
  const raft = { ...card, badge: { text: `term ${server.term}` } };
  return node === role.servers[0] ? [group, raft] : [raft];
}

export const view: LabView<State> = {
  labels,
  createPainter,
  colored: 'configuration',
  isRoutine: (message) => kvView.isRoutine?.(message) ?? false,
  stages: kvView.stages,
  checks: CHECKS,
  initialState: { roles: {}, servers: {}, shards: NO_SHARDS, calls: {} },
  follow,
  describeState: (state, nodes) => nodes.flatMap((node) => describeNode(node, state)),
};
