/**
 * Tells the code that ran for one effect from the rest of its turn, which may have dealt with other
 * log entries, peers or requests too. Code that may have been for any of them is left out.
 */
import type { OwnCode } from '../../protocol/recording.ts';
import { listCauses, type CallTree, type Scope } from './call-tree.ts';

/**
 * How much of a scope belongs to an effect:
 * - `whole`: everything that it did.
 * - `partly`: only what it did once. What it repeated may have been for different effects.
 */
type Share = 'whole' | 'partly' | 'none';

/** The calls that belong to an effect, in order, and how to narrow their loops. */
export type OwnScopes = {
  readonly calls: readonly Scope[];
  /** The scopes that are known to have led to the effect. */
  readonly causes: ReadonlySet<Scope>;
  readonly loops: OwnCode['loops'];
};

const isRepeated = ({ parent, key }: Scope): boolean => (parent?.counts?.get(key) ?? 0) > 1;

const isCall = ({ key }: Scope): boolean => key < 0;

function findShares({ root }: CallTree, causes: ReadonlySet<Scope>): (scope: Scope) => Share {
  const shares = new Map<Scope, Share>([...causes].map((scope) => [scope, 'whole']));
  const batchItems = [...causes].filter(isRepeated);
  for (const { parent = root } of batchItems) shares.set(parent, 'partly');
  // The turn's tasks are separate pieces of work, even if each ran once.
  shares.set(root, 'partly');

  const causingFunctions = new Set([...causes].filter(isCall).map(({ key }) => key));
  const lastCause = Math.max(0, ...[...causes].map(({ order }) => order));
  const decide = (scope: Scope): Share => {
    const { parent = root, key, order } = scope;
    if (causingFunctions.has(key)) return 'none';
    // A task that a batch woke up may have been waiting for any of its items.
    if (parent === root && batchItems.length > 0 && order > lastCause) return 'none';
    const outer = findShare(parent);
    return outer === 'partly' && isRepeated(scope) ? 'none' : outer;
  };
  function findShare(scope: Scope): Share {
    const share = shares.get(scope) ?? decide(scope);
    shares.set(scope, share);
    return share;
  }
  return findShare;
}

/** Lists the loops that a scope repeated, with the iteration that led to the effect, if any did. */
function listLoops(scope: Scope, causes: ReadonlySet<Scope>): OwnCode['loops'] {
  return [...(scope.counts ?? [])]
    .filter(([key, count]) => key >= 0 && count > 1)
    .map(([loop]) => {
      const own = [...causes].find(({ parent, key }) => parent === scope && key === loop);
      if (!own) return { call: scope.call, loop };
      const values = [...(own.previews ?? [])].map(
        ([site, preview = '']) =>
          [site, typeof preview === 'string' ? preview : preview()] as const,
      );
      return { call: scope.call, loop, values };
    });
}

/** @param origin the scope that caused the effect, if that is known */
export function findOwnScopes(tree: CallTree, origin: Scope | undefined): OwnScopes {
  const causes = listCauses(origin);
  const findShare = findShares(tree, causes);
  const calls = tree.listCalls().filter((scope) => findShare(scope) !== 'none');
  const loops = [...tree.loopOwners]
    .filter((scope) => findShare(scope) === 'partly')
    .flatMap((scope) => listLoops(scope, causes));
  return { calls, causes, loops };
}
