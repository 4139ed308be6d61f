/** Trims a workspace to the code that its `update` needs and the work that an update could lose. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { build, type Plugin } from 'esbuild';
import { readArchive, writeFiles } from '../../../cli/commands/update/unpack.ts';
import type { Files } from '../../../cli/workspace/course-files.ts';
import { packCode } from '../../../cli/workspace/pack-code.ts';
import { writeArchive } from '../../../cli/workspace/pack-course.ts';
import { COURSE_ARCHIVE } from '../../../cli/workspace/record.ts';
import { POLYFILLS } from '../../../cli/workspace/trim-polyfills.ts';

/** Omitted files, which an update treats as deleted by the student. Lab 1 keeps all its code. */
const LEFT_OUT = /^notes\/|^labs\/lab.*\.md$|^labs\/lab[^1].*(\.test\.ts|\/plays\/.*)$/;
/** Files needed before a command is bundled, and the suites, which an update carries over. */
const KEPT = /^(suites\/.*|grader\/.*\.mjs|package\.json|tsconfig\.json)$/;

const onlyUpdate: Plugin = {
  name: 'only-update',
  setup({ onResolve }) {
    onResolve({ filter: /^[^#]/ }, ({ path: file, kind }) => {
      const isOther = kind === 'dynamic-import' && path.basename(file) !== 'update.ts';
      return isOther || !file.startsWith('.') ? { external: true } : undefined;
    });
  },
};

async function trimCourse(archive: Buffer, folder: string): Promise<Buffer> {
  fs.writeFileSync(path.join(folder, 'course.tgz'), archive);
  const course: Files = (await readArchive(path.join(folder, 'course.tgz'))) ?? new Map();
  // Delete the scenarios first. They are imported by folder, so the bundler would otherwise include
  // all of them and everything that they import.
  for (const file of course.keys()) if (/^grader\/.*\/scenarios\//.test(file)) course.delete(file);
  const { metafile } = await build({
    entryPoints: ['./grader/cli/main.ts'],
    absWorkingDir: writeFiles(path.join(folder, 'course'), course),
    bundle: true,
    format: 'esm',
    plugins: [onlyUpdate],
    metafile: true,
    write: false,
    logLevel: 'error',
  });
  const isNeeded = (file: string): boolean => file in metafile.inputs || KEPT.test(file);
  const kept: Files = new Map();
  for (const [file, bytes] of course)
    if (isNeeded(file))
      kept.set(
        file,
        file.endsWith('.ts') && !KEPT.test(file) ? await packCode(file, bytes) : bytes,
      );
  // Include only a package.json for the polyfills. The course checks that the package exists, but
  // only grading loads its code.
  const { dependencies } = JSON.parse(String(course.get('package.json'))) as {
    dependencies: Record<string, string>;
  };
  const polyfills = JSON.stringify({ name: POLYFILLS, version: dependencies[POLYFILLS] });
  return writeArchive(kept.set(`node_modules/${POLYFILLS}/package.json`, Buffer.from(polyfills)));
}

export async function trimWorkspace(files: Files): Promise<Files> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'trimmed-'));
  const course = await trimCourse(files.get(COURSE_ARCHIVE) ?? Buffer.of(), folder);
  fs.rmSync(folder, { recursive: true });
  return new Map([...files].filter(([file]) => !LEFT_OUT.test(file))).set(COURSE_ARCHIVE, course);
}
