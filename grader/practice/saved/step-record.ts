/** Records each step's status, so that a later regression doesn't erase the student's progress. */
import { addToRecord, readRecord } from './record-file.ts';

/** The steps that were complete at some point, and whether they still are. */
export type StepRecord = ReadonlyMap<string, 'complete' | 'broken'>;

/** One line per change, such as `lab1 A2 complete`. */
const RECORD = 'steps.txt';

export function readStepRecord(lab: string): StepRecord {
  const record = new Map<string, 'complete' | 'broken'>();
  for (const line of readRecord(RECORD, /^\S+ \S+ (complete|broken|unwritten)$/)) {
    const [labId, step = '', state] = line.split(' ');
    if (labId !== lab) continue;
    if (state === 'complete' || state === 'broken') record.set(step, state);
    else record.delete(step);
  }
  return record;
}

/** Sets the states of some steps. A step without a state is unwritten. */
export function saveStepStates(
  lab: string,
  states: ReadonlyMap<string, 'complete' | 'broken' | undefined>,
): void {
  const record = readStepRecord(lab);
  const changed = [...states].filter(([step, state]) => record.get(step) !== state);
  const lines = changed.map(([step, state = 'unwritten']) => `${lab} ${step} ${state}`);
  addToRecord(RECORD, lines);
}
