/** Checks that the sibling folders in `grader/` import each other in only one direction. */
import type { Problem } from '../problem.ts';
import type { Import } from './scan-imports.ts';

/** A lab's rules and story share their vocabulary, and tests share their helpers. */
const EXEMPT_PARENT = /^grader\/(labs|tests)(\/|$)/;
/** The tests that are next to a lab's rules, and their helper. */
const TEST_IN_LAB = /^grader\/labs\/.*(\.test|\/hand-written-run)\.ts$/;

/** For each folder, its imports from each of its siblings. */
type Graph = Map<string, Map<string, Import[]>>;

/** Returns the two sibling folders that an import connects, if it connects any. */
function findSiblings({ file, target }: Import): [from: string, to: string] | undefined {
  const fromFolders = file.split('/').slice(0, -1);
  const toFolders = target.split('/').slice(0, -1);
  const depth = fromFolders.findIndex((name, index) => name !== toFolders[index]);
  if (depth < 1 || depth >= toFolders.length) return undefined;

  const parent = fromFolders.slice(0, depth).join('/');
  if (fromFolders[0] !== 'grader' || EXEMPT_PARENT.test(parent)) return undefined;
  return [`${parent}/${fromFolders[depth]}`, `${parent}/${toFolders[depth]}`];
}

function buildGraph(imports: readonly Import[]): Graph {
  const graph: Graph = new Map();
  for (const found of imports.filter(({ file }) => !TEST_IN_LAB.test(file))) {
    const siblings = findSiblings(found);
    if (!siblings) continue;
    const [from, to] = siblings;
    const edges = graph.get(from) ?? new Map<string, Import[]>();
    graph.set(from, edges.set(to, [...(edges.get(to) ?? []), found]));
  }
  return graph;
}

/** Finds a shortest chain of folders from `start` to `end`, in which each imports the next. */
function findChain(graph: Graph, start: string, end: string): string[] | undefined {
  const chains = new Map([[start, [start]]]);
  // Iteration also visits the folders that are added along the way.
  for (const [folder, chain] of chains)
    for (const next of graph.get(folder)?.keys() ?? [])
      if (!chains.has(next)) chains.set(next, [...chain, next]);
  return chains.get(end);
}

/**
 * Reports each cycle at its link with the fewest imports, which is usually the mistake.
 * @param imports with each `#` alias resolved
 */
export function checkSiblings(imports: readonly Import[]): Problem[] {
  const graph = buildGraph(imports);
  const links = [...graph].flatMap(([from, edges]) =>
    [...edges].map(([to, found]) => ({ from, to, found })),
  );
  const problems: Problem[] = [];
  // Add the links from the most used to the least, and leave out any that would close a cycle.
  const accepted: Graph = new Map();
  const byUse = links.toSorted(
    (a, b) =>
      b.found.length - a.found.length || `${a.from} ${a.to}`.localeCompare(`${b.from} ${b.to}`),
  );
  for (const { from, to, found } of byUse) {
    const chain = findChain(accepted, to, from);
    if (!chain) {
      accepted.set(from, (accepted.get(from) ?? new Map<string, Import[]>()).set(to, found));
      continue;
    }
    const reason = `${chain.join(' imports ')}, and sibling folders must import one way`;
    for (const { file, line, specifier } of found)
      problems.push({ file, line, text: `imports "${specifier}", but ${reason}.` });
  }
  return problems;
}
