// Reads the JSON report of vitest, and prints how many tests have passed and how many have not.
// On Linux every test can run, so one that was skipped has not passed: its name goes to stderr.
import fs from 'node:fs';

const report = JSON.parse(fs.readFileSync(process.argv[2], 'utf8'));
const skipped = report.testResults
  .flatMap(({ assertionResults }) => assertionResults)
  .filter(({ status }) => process.platform === 'linux' && !['passed', 'failed'].includes(status));
for (const { fullName } of skipped) console.error(`skipped: ${fullName}`);
console.log(report.numPassedTests, report.numFailedTests + skipped.length);
