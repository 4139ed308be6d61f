/** Sets up the places where a student's Lab 4 is graded. */
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { unpackTar } from 'modern-tar';
import { openOnDisk } from '../../../../uploads/submission/items.ts';
import { asSubmission, listPrograms, readLabs } from '../../../../uploads/submission/read-labs.ts';
import { writeLabs } from '../../../../uploads/submission/unpack-labs.ts';
import { UploadBudget } from '../../../../uploads/submission/upload-budget.ts';
import { planWorkspace } from '../../../../cli/workspace/plan-workspace.ts';
import { COURSE_ARCHIVE, INSTALLED_COURSE } from '../../../../cli/workspace/record.ts';
import type * as Engine from '../../../../engine/parent/grade.ts';
import { openCourseBundle } from '../../../../course/course-bundle.mjs';
import { findLab } from '../../../../labs/run-scenario.ts';
import { linkPackages } from '../../../support/link-packages.ts';
import { createTestFolder, writeFiles } from '../../../support/temp-folder.ts';
import { LAB, type Files } from './ways.ts';

export const lab = findLab('lab4');
export const ONE_RUN = { only: '4a-asked-follower', seeds: 1 };

export type Grader = {
  grade(options?: Partial<Engine.GradeOptions>): Promise<Engine.Grade>;
  end(): void;
};

/** Loads the grader of the course in `root` into this process, bundled as it is for a command. */
export async function openGrader(root: string): Promise<Grader> {
  const folder = await openCourseBundle(root, 'engine', {
    entryPoints: ['grader/engine/parent/grade.ts'],
  });
  const engine = (await import(
    pathToFileURL(path.join(folder, 'grade.mjs')).href
  )) as typeof Engine;
  const pool = await engine.openLabPool(lab, 1);
  return {
    grade: (options) =>
      engine.finishGrade(engine.grade({ target: { lab }, ...ONE_RUN, ...options }, pool)),
    end: () => pool.workers.end(),
  };
}

/** Writes an installed workspace that has no Lab 3. Returns the folder of its course. */
export async function writeWorkspace(top: string): Promise<string> {
  const files = await planWorkspace({ labs: [lab], suites: [], hasSolutions: false });
  linkPackages(writeFiles(top, Object.fromEntries(files)));
  const entries = await unpackTar(gunzipSync(files.get(COURSE_ARCHIVE) as Buffer));
  for (const { header, data = '' } of entries)
    writeFiles(top, { [header.name.replace('package', INSTALLED_COURSE)]: data });
  return path.join(top, INSTALLED_COURSE);
}

/** Writes `files` into a clone or a workspace for as long as `work` runs. */
export async function withFiles<T>(
  top: string,
  files: Files,
  work: () => T | Promise<T>,
): Promise<T> {
  const paths = Object.keys(files).map((file) => path.join(top, file));
  const saved = new Map(paths.map((file) => [file, fs.existsSync(file) && fs.readFileSync(file)]));
  writeFiles(top, files);
  try {
    return await work();
  } finally {
    for (const [file, content] of saved)
      if (content) fs.writeFileSync(file, content);
      else fs.rmSync(file);
  }
}

/** Grades the files that `class` and the autograder would pick from an upload. */
export async function gradeUpload(
  grader: Grader,
  files: Files,
  base?: 'solution',
): Promise<Engine.Grade> {
  const budget = new UploadBudget();
  const upload = openOnDisk(writeFiles(createTestFolder('upload-'), files), '');
  const submitted = await readLabs(asSubmission(upload, budget), { labsToGrade: [lab], budget });
  const top = createTestFolder('unpacked-');
  writeLabs(top, listPrograms(submitted));
  const grade = await grader.grade({ entry: path.join(top, LAB, 'index.ts'), base });
  return { ...grade, remarks: submitted.labs[lab.id].remarks };
}

export function gradeRenamed(grader: Grader, files: Files): Promise<Engine.Grade> {
  const top = writeFiles(createTestFolder('renamed-'), files);
  fs.renameSync(path.join(top, LAB), path.join(top, 'mine'));
  return grader.grade({ entry: path.join(top, 'mine/index.ts') });
}
