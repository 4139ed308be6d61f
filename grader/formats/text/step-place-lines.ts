import type { Lab, Part } from '../../kit/manifest.ts';
import type { Place, Reading, StepPlaces } from '../../programs/answers/step-places.ts';

const LABEL_WIDTH = '  Assignment:  '.length;

/** Puts each value on its own line, and the label beside the first. */
export const labeledLines = (label: string, values: readonly string[]): string[] =>
  values.map((value, index) => (index === 0 ? `  ${label}:` : '').padEnd(LABEL_WIDTH) + value);

/** Editors' terminals link to a line number, but not to a heading's anchor. */
const formatPlace = ({ file, line }: Place): string => `${file}:${line}`;

function formatReading(reading: Reading, assignment: Place, step: string): string {
  if (reading.endsAtPrompt) return `${formatPlace(reading)}  until it says to do ${step}`;
  if (reading.file !== assignment.file) return formatPlace(reading);
  return `${formatPlace(reading)}  ${reading.line === 1 ? 'up to part A' : 'only that section'}`;
}

/** Says what to read before a step, and where the assignment describes it. */
export const stepPlaceLines = ({ readings, assignment }: StepPlaces, step: string): string[] => [
  ...labeledLines(
    'Read first',
    readings.map((reading) => formatReading(reading, assignment, step)),
  ),
  ...labeledLines('Assignment', [formatPlace(assignment)]),
];

/** Lists the files that a step's task names, or else those of its part that it may involve. */
export function listFilesToOpen(
  { lab, removedFiles = [] }: { readonly lab: Lab; readonly removedFiles?: readonly string[] },
  part: Part | undefined,
  id: string,
  task: string,
): string[] {
  const isKept = (file: string): boolean => !removedFiles.includes(file);
  const written = lab.parts.flatMap(({ files }) => files).filter(isKept);
  const named = task.match(/[\w-]+\.ts\b/g)?.filter((file) => written.includes(file));
  if (named?.length) return [...new Set(named)];
  const kept = part?.files.filter(isKept);
  const candidates = kept?.length ? kept : (part?.files ?? []);
  // The first step of a part only involves the first file. Later steps may involve any file.
  return candidates.slice(0, part?.steps[0]?.id === id ? 1 : undefined);
}
