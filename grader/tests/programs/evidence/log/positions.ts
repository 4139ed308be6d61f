/** Tells the steps behind an effect from those that the same event ran for something else. */
import type { Position, Step } from './frame.ts';
import { listAncestors, type Part } from './parts.ts';

/** Lists where a step's call was, and then where its callers in the same event were. */
export const listPositions = (step: Step): Position[] => [step, ...step.callers];

/** Whether a position is in the body of a loop. */
function isInBody({ open }: Position, loop: Part): boolean {
  const [part] = open;
  const body = loop.children.at(loop.node.type === 'DoWhileStatement' ? 0 : -1);
  return part !== undefined && [part, ...listAncestors(part)].some((outer) => outer === body);
}

/**
 * Leaves out the other calls of the functions that are `behind` an effect, the other iterations of
 * their loops, and everything that those called.
 */
export function listStepsBehind(steps: readonly Step[], behind: readonly Position[]): Step[] {
  // A call that resumes in a loop ends one iteration and begins the next. Both may be shown.
  const hasResumedIn = ({ frame }: Position, loop: Part): boolean => {
    const first = steps.find((step) => step.frame === frame);
    return (
      first !== undefined && first.phase !== 'enter' && listAncestors(first.part).includes(loop)
    );
  };
  const loops = behind.flatMap((position) =>
    [...position.iterations]
      .filter(([loop]) => isInBody(position, loop) && !hasResumedIn(position, loop))
      .map(([loop]) => ({ frame: position.frame, loop })),
  );
  const isOtherIteration = (position: Position): boolean =>
    loops.some(
      ({ frame, loop }) =>
        (position.frame === frame || position.frame.outer === frame) &&
        isInBody(position, loop) &&
        !behind.some(({ iterations }) => iterations.get(loop) === position.iterations.get(loop)),
    );
  const isOtherCall = ({ frame }: Position): boolean =>
    behind.some((own) => own.frame.func === frame.func) &&
    !behind.some((own) => own.frame === frame);
  return steps.filter(
    (step) => !listPositions(step).some((one) => isOtherCall(one) || isOtherIteration(one)),
  );
}
