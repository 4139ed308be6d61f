/** Instruments loops in a submission to count their iterations, preserving line numbers. */
import { parse, type Node } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { GUARD_NAME, INSTRUMENTED_SUFFIX } from '../../protocol/markers.ts';

/** A loop in a submission's source. `start` serves as its ID. */
export type Loop = {
  /** Includes the loop's labels, which must stay directly in front of it. */
  readonly start: number;
  readonly end: number;
  readonly bodyStart: number;
  readonly bodyEnd: number;
  readonly firstLine: number;
  readonly lastLine: number;
};

const LOOP_TYPES = /^(While|DoWhile|For|ForIn|ForOf)Statement$/;

/** Lists a submission's loops, or none if its code doesn't parse. */
export function findLoops(code: string): Loop[] {
  const loops: Loop[] = [];
  const visit = (node: Node, _: unknown, ancestors: readonly Node[]): void => {
    if (!LOOP_TYPES.test(node.type) || !node.loc) return;
    const { body } = node as Node & { body: Node };
    const parents = ancestors.slice(0, -1);
    const label = parents[parents.findLastIndex(({ type }) => type !== 'LabeledStatement') + 1];
    loops.push({
      start: (label ?? node).start,
      end: node.end,
      bodyStart: body.start,
      bodyEnd: body.end,
      firstLine: node.loc.start.line,
      lastLine: node.loc.end.line,
    });
  };
  try {
    fullAncestor(parse(code, { ecmaVersion: 'latest', locations: true }), visit);
    return loops;
  } catch {
    return [];
  }
}

export function guardLoops(code: string, loops: readonly Loop[]): string {
  // If one loop is the entire body of another, the outer loop's insertion must come first.
  const insertions = loops
    .toSorted((a, b) => a.start - b.start)
    .flatMap(({ start, end, bodyStart, bodyEnd }) => [
      { at: start, text: `{${GUARD_NAME}.enter(${start});`, rank: 1 },
      { at: bodyStart, text: `{${GUARD_NAME}.count(${start});`, rank: 1 },
      { at: bodyEnd, text: '}', rank: 0 },
      { at: end, text: '}', rank: 0 },
    ])
    .toSorted((a, b) => a.at - b.at || a.rank - b.rank);
  const pieces = insertions.map(
    ({ at, text }, i) => code.slice(insertions[i - 1]?.at ?? 0, at) + text,
  );
  return pieces.join('') + code.slice(insertions.at(-1)?.at ?? 0) + INSTRUMENTED_SUFFIX;
}
