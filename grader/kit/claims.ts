/**
 * A student's program can declare, in `claim.survives`, which faults it tolerates. The grader skips
 * an assignment step that injects any other fault. Such a fault is *unclaimed*.
 */
import { TodoError, type LifeHandle, type TraceEvent } from '#harness';
import { joinNames } from './values.ts';

const UNCLAIMED = 'unclaimed';

/**
 * Marks `step` as not started by throwing a `TodoError`. Before throwing, it records the unclaimed
 * faults in a trace event that student code can't forge. Call this while a node is starting.
 */
export function skipStep(node: LifeHandle, step: string, faults: readonly string[]): never {
  node.probe(UNCLAIMED, faults, 'now');
  throw Object.assign(new TodoError(step), {
    message: `claim.survives omits ${faults.join(', ')}`,
  });
}

/** Returns the faults that `skipStep` reported, or undefined for any other event. */
export const findUnclaimedFaults = (event: TraceEvent): readonly string[] | undefined =>
  event.type === 'probe' && event.name === UNCLAIMED ? (event.data as string[]) : undefined;

/** Faults that a step requires, but that the program doesn't claim to tolerate. */
export type UnclaimedFaults = {
  readonly faults: readonly string[];
  /** The student's file that declares the claim, as shown in reports. */
  readonly file?: string;
};

export const quoteFaults = ({ faults }: UnclaimedFaults): string =>
  joinNames(faults.map((fault) => `'${fault}'`));

/** Example: "add 'death' to claim.survives in labs/lab7-project/register.ts". */
export const formatClaimAdvice = (unclaimed: UnclaimedFaults): string =>
  `add ${quoteFaults(unclaimed)} to claim.survives${unclaimed.file ? ` in ${unclaimed.file}` : ''}`;
