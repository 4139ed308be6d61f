import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { ROOT } from '../../../../engine/paths.ts';
import { listStudentFiles } from '../../../../engine/programs/provided-files.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { linkPackages } from '../../../support/link-packages.ts';
import { listReleases, unpackRelease } from '../../../support/releases/recording.ts';
import { Folder, withVersion } from './folders.ts';
import { copyCourse, type } from './real-course.ts';
import { updateUntilKilled } from './run-killed.ts';

const WRITTEN = listStudentFiles([findLab('lab1')]);

/**
 * Checks out a release into a new folder. If the git history is missing (as in a download), it
 * creates a stand-in for an old course that has no `update` command.
 */
function checkOut(release: string): Folder {
  const course = Folder.create();
  if (spawnSync('git', ['cat-file', '-e', release], { cwd: ROOT }).status !== 0) {
    const skeletons = Object.fromEntries(WRITTEN.map((file) => [file, '// Older.\n']));
    return course.commit({ ...withVersion('1.0.0'), ...skeletons, 'grader/start.mjs': '' });
  }
  course.git('clone', '--shared', '--no-checkout', ROOT, '.');
  course.git('checkout', '-B', 'main', release);
  return course;
}

test.each(listReleases())(
  'a clone of %s with a finished Lab 1 updates from a new clone, even if interrupted',
  (release) => {
    const [course, recorded] = [checkOut(release), Folder.create()];
    const student = Folder.create();
    student.git('clone', '--shared', course.top, '.');
    unpackRelease(release, recorded.top);
    const work = Object.fromEntries(WRITTEN.map((file) => [file, recorded.read(file)]));
    student.commit(Object.fromEntries(Object.entries(work).slice(1))).write(work);
    course.git('rm', '-r', '--quiet', '.');
    copyCourse(course).commit();

    expect(updateUntilKilled(student, course.top, 100)).toBe(true);
    linkPackages(student.top);
    // Exclude the formatter's node_modules symlink, since .gitignore matches only folders.
    student.write({ '.git/info/exclude': '/grader/engine/install/formatter/node_modules\n' });
    const { code, out } = type(student, 'grade', '1b-ghost', '--seeds', '1', '--jobs', '1');
    expect(out).toMatch(/^Finished an update that had been interrupted/);
    expect([code, out]).toEqual([0, expect.stringContaining('✓')]);
    expect(student.readAll()).toEqual({ ...course.readAll(), ...work });
    expect(student.git('status', '--porcelain')).toBe(` M ${WRITTEN[0]}`);
    const [time] = fs.readdirSync(student.path('.grades/updates'));
    expect(student.read(`.grades/updates/${time}/summary.txt`)).toMatch(
      /Updated from 1\.\d\.0 to [^]*Scores can change/,
    );
    expect(type(student, 'update').out).toMatch(/^origin has nothing newer/);
  },
);
