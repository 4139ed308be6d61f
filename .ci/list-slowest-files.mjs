// Usage: list-slowest-files.mjs FOLDER
// Prints the 20 test files that took longest, from the JSON reports of vitest in the folder.
import fs from 'node:fs';
import path from 'node:path';

const folder = process.argv[2];
const results = fs
  .readdirSync(folder)
  .flatMap((file) => JSON.parse(fs.readFileSync(path.join(folder, file), 'utf8')).testResults)
  .toSorted((a, b) => a.startTime - b.startTime);

// If a file ran again, its last run counts.
const durations = new Map();
for (const { name, startTime, endTime } of results) {
  // The quick tests run in a copy of the course, so their paths begin elsewhere.
  const file = name.slice(name.lastIndexOf('/grader/') + 1);
  durations.set(file, (endTime - startTime) / 1000);
}

const slowest = [...durations].toSorted(([, a], [, b]) => b - a).slice(0, 20);
if (slowest.length > 0) console.log('\nThe slowest test files:');
for (const [file, seconds] of slowest) console.log(`${seconds.toFixed(0).padStart(6)} s  ${file}`);
