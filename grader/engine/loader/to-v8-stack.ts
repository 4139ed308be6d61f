import { SUBMISSION_FILE } from './evaluate.ts';

/**
 * In WebKit, a submission shares its URL with the worker's own script. It is preceded by this many
 * blank lines, so that line numbers tell the two apart.
 */
export const WEBKIT_LINE_OFFSET = 100_000;

/** Rewrites Firefox's and WebKit's frames (`name@file:1:2`) in V8's format. */
export const toV8Stack = (stack: string): string =>
  stack.replaceAll(
    /^(?:async[* ]|[gs]et )?([^@\n ]*)@(.*):(\d+):(\d+)$/gm,
    (_, name: string, file: string, line: string, column: string) => {
      const shifted = Number(line) - WEBKIT_LINE_OFFSET;
      const isShifted = file.startsWith('blob:') && shifted > 0;
      const place = isShifted ? `${SUBMISSION_FILE}:${shifted}` : `${file}:${line}`;
      return `    at ${/[/<]/.test(name) ? '' : name} (${place}:${column})`;
    },
  );
