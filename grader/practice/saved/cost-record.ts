/** Records the costs (such as message counts) of the student's code in scenarios that it passed. */
import type { Measurements } from '../../kit/costs.ts';
import type { GradedScenario } from '../../engine/parent/score/score.ts';
import { addToRecord, readRecord } from './record-file.ts';

/** Measurements by scenario ID, oldest first. */
export type CostRecord = ReadonlyMap<string, readonly Measurements[]>;

/** The file gets a line per change, such as `lab6 6d-few-messages messages=8.1 median=301`. */
const COSTS_FILE = 'costs.txt';
const LINE = /^\S+ \S+( [^\s=]+=-?\d+(\.\d+)?(e\+\d+)?)+\s*$/;

const readLines = (): string[] => readRecord(COSTS_FILE, LINE).map((line) => line.trimEnd());

export function readCostRecord(lab: string): CostRecord {
  const record = new Map<string, Measurements[]>();
  for (const line of readLines()) {
    const [labId, id = '', ...pairs] = line.split(' ');
    if (labId !== lab) continue;
    const values = pairs.map((pair) => pair.split('=')).map(([name, n]) => [name, Number(n)]);
    record.set(id, [...(record.get(id) ?? []), Object.fromEntries(values) as Measurements]);
  }
  return record;
}

/** Appends the costs that changed. Skips failing scenarios, where a bug may lower the cost. */
export function recordCosts(
  lab: string,
  rows: readonly Pick<GradedScenario, 'id' | 'verdict' | 'costs'>[],
): void {
  const passed = rows.filter(({ verdict, costs }) => verdict === 'pass' && costs);
  if (passed.length === 0) return;
  const saved = readLines();
  const changed = passed.flatMap(({ id, costs = [] }) => {
    const line = [lab, id, ...costs.map(({ name, value }) => `${name}=${value}`)].join(' ');
    return saved.findLast((old) => old.startsWith(`${lab} ${id} `)) === line ? [] : [line];
  });
  addToRecord(COSTS_FILE, changed);
}
