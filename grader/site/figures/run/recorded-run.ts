/** Identifies a figure's run by its `npm run play` arguments. */
export type RecordedRunName = {
  readonly lab: string;
  /** The play's ID. Defaults to the lab's first play. */
  readonly story?: string;
};

/** @param run the arguments as written in the note, such as `lab3 -- --story two-votes` */
export function parseRunName(run: string): RecordedRunName {
  const [lab = '', story] = run
    .split(/\s+/)
    .filter((word) => word !== '' && !word.startsWith('--'));
  return { lab, ...(story !== undefined && { story }) };
}
