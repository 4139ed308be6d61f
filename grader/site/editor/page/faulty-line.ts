import type { LineMark } from '../../../viewer/run/line-marks.ts';
import type { Files } from '../editor-data.ts';
import type { PageResult } from '../grading/page-grade.ts';

/**
 * Finds the line of `files` that didn't build, threw or hung. For such a failure, that line says
 * more than a diagram would.
 */
export function findFaultyLine({ grade, failed }: PageResult, files: Files): LineMark | undefined {
  const { verdict, failure } = grade.rows.find(({ id }) => id === failed[0]?.scenario) ?? {};
  const hasStack = verdict === 'hung' || (failure?.violation?.rule ?? 'no-throw') === 'no-throw';
  const places = grade.sourceErrors ?? (hasStack ? failure?.places : []) ?? [];
  const place = places.find(({ file }) => Object.hasOwn(files, file));
  return place && { file: place.file, line: place.line, state: 'acted', values: '' };
}
