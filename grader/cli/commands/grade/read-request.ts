import { requireReferences } from '../../../suites/references.ts';
import { GraderFault } from '../../../util/grader-fault.ts';
import { UsageError } from '../../../util/usage-error.ts';
import type { Assignment } from '../../args/assignment.ts';
import { NoSubmissionError, readTypedEntry } from '../../args/typed-entry.ts';
import type { Flags } from '../../declarations/index.ts';
import { readGradeRequest, type GradeRequest } from './grade-request.ts';
import type { ReportOutput } from './report-output.ts';

/** Reads the request. Writes an error report for a bad upload, since platforms need one. */
export async function readRequest(
  assignment: Assignment,
  flags: Flags<'grade'>,
  output?: ReportOutput,
  earlier?: GradeRequest['earlier'],
): Promise<GradeRequest> {
  const { target, suite } = assignment;
  try {
    const [reference] = suite && flags.solution ? requireReferences(suite) : [];
    const entry = reference
      ? { entry: reference.entry, remarks: [] }
      : await readTypedEntry(target.lab, flags);
    return readGradeRequest(assignment, flags, entry, earlier);
  } catch (error) {
    if (error instanceof NoSubmissionError) output?.refuse(error.message);
    else if (error instanceof GraderFault || !(error instanceof UsageError)) output?.fail(error);
    else output?.withdraw();
    throw error;
  }
}
