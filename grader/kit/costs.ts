/** Costs are metrics of a scenario, such as message count or latency. Lower is better. */

/** A well-known protocol's cost in one lab part. `unclaimed` lists faults it can't tolerate. */
export type KnownCost = {
  readonly protocol: string;
  readonly part: string;
  readonly unclaimed: readonly string[];
  readonly value: number;
};

/** A scenario's declaration of a cost. */
export type Cost = {
  /** For example, 'messages per write'. */
  readonly title: string;
  /** For example, 'ms'. Omit it if the title includes the unit. */
  readonly unit?: string;
  /** Shown in the report only. To enforce the limit, write a rule. */
  readonly limit?: number;
  /** The reference solution's value with the default seeds. */
  readonly reference?: number;
  /**
   * The costs of well-known protocols. If set, reports compare the student's cost with these,
   * instead of with the reference solution or the student's best result so far.
   */
  readonly known?: readonly KnownCost[];
};

/** A scenario's costs, keyed by the name that is passed to `story.measure`. */
export type Costs = Readonly<Record<string, Cost>>;
export type Measurements = Readonly<Record<string, number>>;

/** A cost with its measured value, taken from the worst seed. */
export type MeasuredCost = Cost & { readonly name: string; readonly value: number };

/** Merges the measurements of several runs, keeping the largest value of each cost. */
export function keepWorst(...runs: readonly (Measurements | undefined)[]): Measurements {
  const worst = new Map<string, number>();
  for (const [name, value] of runs.flatMap((run) => Object.entries(run ?? {})))
    worst.set(name, Math.max(value, worst.get(name) ?? value));
  return Object.fromEntries(worst);
}

/** Rounds up, so that a value over its limit never appears to be within the limit. */
export function roundCost(value: number): number {
  const scale = value < 100 ? 10 : 1;
  // Remove floating-point error first, or 3.0000000001 would be rounded up to 3.1.
  return Math.ceil(Number((value * scale).toFixed(6))) / scale;
}

/** Lists the declared costs that were measured, in declaration order. */
export const listCosts = (costs: Costs = {}, measured: Measurements = {}): MeasuredCost[] =>
  Object.entries(costs).flatMap(([name, cost]) => {
    const value = Object.hasOwn(measured, name) ? measured[name] : undefined;
    return value === undefined ? [] : [{ name, ...cost, value: roundCost(value) }];
  });

export const isOverLimit = ({ value, limit = Infinity }: MeasuredCost): boolean => value > limit;

export const formatCostTitle = ({ title, unit }: Cost): string =>
  unit === undefined ? title : `${title} (${unit})`;

export const formatCostValue = (value: number): string => value.toLocaleString('en-US');

/** The measured costs of a student's program in one part. */
export type PartCosts = {
  readonly part: string;
  readonly costs: readonly MeasuredCost[];
  /** The faults that the program doesn't claim to survive, if the whole part was graded. */
  readonly unclaimed?: readonly string[] | undefined;
};

function describeClaims(unclaimed: PartCosts['unclaimed']): string {
  if (!unclaimed) return 'see your claim.survives';
  return unclaimed.length === 0 ? 'all faults' : `all but ${unclaimed.join(', ')}`;
}

export const hasKnownProtocols = ({ known }: Cost): boolean => known !== undefined;

/** Builds a table that lists, for each part, the student's costs and then the known protocols'. */
export function compareWithKnown(studentCosts: readonly PartCosts[]): {
  readonly headings: readonly string[];
  readonly rows: readonly { readonly cells: readonly string[]; readonly isOwn: boolean }[];
} {
  const comparable = studentCosts.filter(({ costs }) => costs.some(hasKnownProtocols));
  const columns = comparable[0]?.costs.filter(hasKnownProtocols) ?? [];
  const createRow = (label: string, values: (number | undefined)[], claims: string) => ({
    cells: [label, ...values.map((n) => (n === undefined ? '' : formatCostValue(n))), claims],
  });
  const studentRows = comparable.map(({ part, costs, unclaimed }) => {
    const values = columns.map(({ name }) => costs.find((cost) => cost.name === name)?.value);
    return { part, isOwn: true, ...createRow(`${part} yours`, values, describeClaims(unclaimed)) };
  });
  const knownRows = (columns[0]?.known ?? []).map(({ protocol, part, unclaimed }) => {
    const values = columns.map(
      ({ known }) => known?.find((cost) => cost.protocol === protocol)?.value,
    );
    return {
      part,
      isOwn: false,
      ...createRow(`${part} ${protocol}`, values, describeClaims(unclaimed)),
    };
  });
  return {
    headings: ['Costs, by part', ...columns.map(formatCostTitle), 'claims'],
    rows: [...studentRows, ...knownRows].toSorted((a, b) => a.part.localeCompare(b.part, 'en')),
  };
}
