// Usage: count-tests.mjs REPORT [TAG]
// Reads the JSON report of vitest, and prints how many tests have passed and how many have not.
// On Linux every test can run, so one that was skipped has not passed: its name goes to stderr.
// With a tag, only the tests that have it count, and every file must have one.
import fs from 'node:fs';

const [file, tag] = process.argv.slice(2);
const report = JSON.parse(fs.readFileSync(file, 'utf8'));

function listOmissions({ name, assertionResults }) {
  const tests = assertionResults.filter(({ tags }) => !tag || tags.includes(tag));
  if (tag && tests.length === 0) return [`no test has the tag ${tag}: ${name}`];
  return tests
    .filter(({ status }) => process.platform === 'linux' && !['passed', 'failed'].includes(status))
    .map(({ fullName }) => `skipped: ${fullName}`);
}

// With --bail, a failure skips the remaining tests, whose names would only bury it.
const omissions = report.numFailedTests > 0 ? [] : report.testResults.flatMap(listOmissions);
for (const omission of omissions) console.error(omission);
console.log(report.numPassedTests, report.numFailedTests + omissions.length);
