// A vitest reporter. It writes the test files that haven't passed to the file $FAILED_FILES, one per
// line. It writes nothing if the run was interrupted, or had an error that belongs to no test.
import fs from 'node:fs';
import path from 'node:path';

// On Linux every test can run, so one that was skipped has not passed.
const PASSING = process.platform === 'linux' ? ['passed'] : ['passed', 'skipped'];

const hasPassed = (file) =>
  PASSING.includes(file.state()) &&
  [...file.children.allTests()].every((test) => PASSING.includes(test.result().state));

export default class ListFailedFiles {
  onTestRunEnd(files, unhandledErrors, reason) {
    if (reason === 'interrupted' || unhandledErrors.length > 0 || files.length === 0) return;
    const lines = files
      .filter((file) => !hasPassed(file))
      .map(({ moduleId }) => `${path.relative('.', moduleId)}\n`);
    fs.writeFileSync(process.env.FAILED_FILES, lines.join(''));
  }
}
