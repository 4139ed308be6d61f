/**
 * Gives the open tests a bundled kit. Otherwise vitest would transform hundreds of unchanged
 * modules on every run, which takes far longer than the tests.
 */
import fs from 'node:fs';
import inspector from 'node:inspector';
import { SourceMap, type SourceMapPayload } from 'node:module';
import path from 'node:path';
import type { ParsedStack } from 'vitest';
import type { Plugin } from 'vitest/config';
import { toPosixPath } from '../../util/to-posix-path.ts';
import { openCourseBundle } from '../../course/course-bundle.mjs';
import { readPlainFile } from '../../util/plain-file.ts';
import { ROOT } from '../../course/roots.ts';

const RUNNER = 'grader/tools/vitest/open-test-runner.ts';
/** `allowMissingHelpers` adds an import of this file to the open tests. */
const IMPORT_HELPER = 'grader/engine/host/tasks/table-runner.ts';
const BUNDLE_FILE = /\/kit-[\da-f.]+\/.*\.mjs$/;

/** Lists the files through which a test reaches the course, relative to its root. */
function listEntries(): string[] {
  const manifest = fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8');
  const { imports } = JSON.parse(manifest) as { readonly imports: Record<string, string> };
  const aliased = Object.entries(imports).filter(([alias]) => /^#(harness|kit)/.test(alias));
  return [RUNNER, IMPORT_HELPER, ...aliased.map(([, file]) => path.posix.normalize(file))];
}

/** @returns undefined if bundling fails, for example because of a syntax error */
async function openKitBundle(entries: readonly string[]): Promise<string | undefined> {
  const options = { entryPoints: [...entries], splitting: true, sourcemap: true };
  const folder = await openCourseBundle(ROOT, 'kit', options).catch(() => undefined);
  // vitest would misread these characters as parts of a URL.
  return folder === undefined || /[?#%]/.test(folder) ? undefined : folder;
}

/**
 * Moves a stack frame from the bundle to its source. vitest does this itself, unless the path has a
 * character that a URL escapes, such as a space.
 */
function mapToSource(frame: ParsedStack): void {
  if (!BUNDLE_FILE.test(frame.file)) return;
  const file = decodeURIComponent(frame.file);
  const { text } = readPlainFile(`${file}.map`);
  if (text === undefined) return;
  const map = new SourceMap(JSON.parse(text) as SourceMapPayload);
  const entry = map.findEntry(frame.line - 1, frame.column - 1);
  if (!('originalSource' in entry)) return;
  frame.file = path.posix.join(path.posix.dirname(file), decodeURIComponent(entry.originalSource));
  frame.line = entry.originalLine + 1;
  frame.column = entry.originalColumn + 1;
}

/**
 * A vitest plugin that loads `#harness`, `#kit` and the test runner from a cached bundle. Otherwise
 * every run transforms their hundreds of modules, which takes far longer than the tests do.
 *
 * Watch mode and debuggers get the sources, so that edits and breakpoints in them take effect.
 */
export function useBundledKit(): Plugin {
  const entries = listEntries();
  let needsSources = true;
  let bundling: Promise<string | undefined> | undefined;
  return {
    name: 'bundled-kit',
    enforce: 'pre',
    config: ({ test }) => ({
      test: {
        // In a workspace, the bundle is outside node_modules, so vitest would transform it again.
        server: { deps: { external: [BUNDLE_FILE] } },
        onStackTrace(error, frame) {
          mapToSource(frame);
          return test?.onStackTrace?.(error, frame);
        },
      },
    }),
    configureVitest({ vitest: { config } }) {
      needsSources = config.watch || config.inspector.enabled || inspector.url() !== undefined;
    },
    async load(id) {
      const entry = toPosixPath(path.relative(ROOT, id));
      if (needsSources || !entries.includes(entry)) return undefined;
      const folder = await (bundling ??= openKitBundle(entries));
      if (folder === undefined) return undefined;
      const file = path.join(folder, entry.replace(/\.ts$/, '.mjs'));
      const quoted = JSON.stringify(toPosixPath(file));
      // vitest still treats this module as its own, so `vi.mock` and `vi.spyOn` work on it.
      return `export ${entry === RUNNER ? '{ default }' : '*'} from ${quoted};`;
    },
  };
}
