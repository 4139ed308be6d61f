import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { TraceMap, traceSegment } from '@jridgewell/trace-mapping';
import { isInside } from '../util/find-file.ts';
import { resolveSource } from './course-imports.ts';

export type SourceLine = { readonly file: string; readonly line: number };

const INLINE_MAP = /\/\/# sourceMappingURL=data:application\/json;base64,([\w+/=]+)\s*$/;

function readInlineMap(file: string): TraceMap | undefined {
  const encoded = fs.existsSync(file) && INLINE_MAP.exec(fs.readFileSync(file, 'utf8'))?.[1];
  return encoded ? new TraceMap(Buffer.from(encoded, 'base64').toString()) : undefined;
}

/** Finds the innermost frame of a bundle's stack trace whose source file is inside `folder`. */
export function findSourceLine(stack: string, folder: string): SourceLine | undefined {
  const maps = new Map<string, TraceMap | undefined>();
  for (const [, url = '', line, column] of stack.matchAll(
    /((?:file:|\/|\w:\\)[^\n()]*?\.mjs):(\d+):(\d+)/g,
  )) {
    const file = url.startsWith('file:') ? fileURLToPath(url) : url;
    if (!maps.has(file)) maps.set(file, readInlineMap(file));
    const map = maps.get(file);
    const [, sourceIndex = -1, sourceLine = 0] =
      (map && traceSegment(map, Number(line) - 1, Number(column) - 1)) ?? [];
    const mapped = map?.sources[sourceIndex];
    if (!mapped) continue;
    const source = resolveSource(mapped);
    if (isInside(source, folder)) return { file: source, line: sourceLine + 1 };
  }
  return undefined;
}
