/** Asks the running directory for its map, and each group for its data, for the notes' figures. */
import type { NodeId } from '#harness';
import { FIRST_CONFIG, shardOf, type Config } from '../../../labs/lab5-sharding/types.ts';
import type { CallNode, Chip, Inspector, Reading } from '../../viewer/lab-view.ts';
import { KnownKeys } from '../lab4-kv/view-inspector.ts';
import type { NodeRole } from './story/boot.ts';
import { configNumber, parseConfig } from './story/map-tracker.ts';

function inspectDirectory(keys: KnownKeys, call: CallNode): Reading {
  const configs: Config[] = [FIRST_CONFIG];
  for (;;) {
    const config = parseConfig(call('peek', `config/${configs.length}`) as string | null);
    if (!config) break;
    configs.push(config);
  }

  const owners = (configs.at(-1)?.shards ?? []).flatMap((owner, shard): Chip[] => {
    const num = configs.findLastIndex(({ shards }) => shards[shard] !== owner) + 1;
    const title = `shard ${shard} belongs to ${owner} since configuration ${num}`;
    return owner === null ? [] : [{ text: `${shard} ${owner}`, color: num, title }];
  });
  // In Part D, the directory also holds the decisions of transactions.
  const others = keys.peekAll(call).filter(({ key }) => configNumber(key) === undefined);
  const data = others.length > 0 ? [{ name: 'data', chips: others.map(({ chip }) => chip) }] : [];
  const newest = configs.length - 1;
  // A play may install the shards itself, without publishing a configuration.
  if (newest === 0) return { lines: data };
  return {
    badge: { text: `configuration ${newest}`, color: newest },
    lines: [{ name: 'owners', chips: owners }, ...data],
  };
}

function inspectGroup(keys: KnownKeys, call: CallNode): Reading {
  const held = keys.peekAll(call);
  const shards = [...new Set(held.map(({ key }) => shardOf(key)))].toSorted((a, b) => a - b);
  const lines = shards.map((shard) => ({
    name: `data of shard ${shard}`,
    chips: held.filter(({ key }) => shardOf(key) === shard).map(({ chip }) => chip),
  }));
  return { lines: lines.length > 0 ? lines : [{ name: 'data', chips: [] }] };
}

export function createInspector(): Inspector {
  const keys = new KnownKeys();
  const roles = new Map<NodeId, NodeRole['role']>();
  return {
    observe(event) {
      keys.observe(event);
      if (event.type === 'probe' && event.name === 'role')
        roles.set(event.node, (event.data as NodeRole).role);
    },
    inspect(node, call) {
      if (roles.get(node) === 'directory') return inspectDirectory(keys, call);
      return roles.get(node) === 'server' ? inspectGroup(keys, call) : {};
    },
  };
}
