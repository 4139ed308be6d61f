/** Skips a step if the program's claim (the faults that it says it survives) doesn't cover it. */
import { TodoError, type LifeHandle, type TraceEvent } from '#harness';
import { joinNames } from './values.ts';

const UNCLAIMED = 'unclaimed';

/** Aborts startup like `todo`. Lists the faults in a probe, an event that programs can't forge. */
export function throwUnclaimed(life: LifeHandle, step: string, faults: readonly string[]): never {
  life.probe(UNCLAIMED, faults, 'now');
  throw Object.assign(new TodoError(step), {
    message: `claim.survives omits ${faults.join(', ')}`,
  });
}

/** Returns the faults that `throwUnclaimed` reported, or undefined for any other event. */
export const findUnclaimedFaults = (event: TraceEvent): readonly string[] | undefined =>
  event.type === 'probe' && event.name === UNCLAIMED ? (event.data as string[]) : undefined;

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
