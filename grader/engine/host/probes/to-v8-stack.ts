import { SUBMISSION_FILE } from '../../language/evaluate.ts';

/**
 * WebKit reports the same URL for a submission and for the worker's own script. This many blank
 * lines are prepended to the submission, so that line numbers tell the two apart.
 */
export const WEBKIT_LINE_OFFSET = 100_000;

/** Rewrites Firefox's and WebKit's frames (`name@file:1:2`) in V8's format. */
export const toV8Stack = (stack: string): string =>
  stack.replaceAll(
    /^(?:async[* ]|[gs]et )?([^@\n ]*)@(.*):(\d+):(\d+)$/gm,
    (_, name: string, file: string, line: string, column: string) => {
      const submissionLine = Number(line) - WEBKIT_LINE_OFFSET;
      const isInSubmission = file.startsWith('blob:') && submissionLine > 0;
      const location = isInSubmission ? `${SUBMISSION_FILE}:${submissionLine}` : `${file}:${line}`;
      return `    at ${/[/<]/.test(name) ? '' : name} (${location}:${column})`;
    },
  );

/** Lists the line and the column of each of a stack's frames that is in the student's bundle. */
export const listFrames = (stack = ''): [line: number, column: number][] =>
  [...toV8Stack(stack).matchAll(/submission\.js:(\d+):(\d+)\)?$/gm)].map(([, line, column]) => [
    Number(line),
    Number(column),
  ]);
