// Usage: list-slowest-files.mjs FOLDER
// Prints the ten test files that took longest, from the JSON reports of vitest in the folder.
import fs from 'node:fs';
import path from 'node:path';

const folder = process.argv[2];
const slowest = fs
  .readdirSync(folder)
  .flatMap((file) => JSON.parse(fs.readFileSync(path.join(folder, file), 'utf8')).testResults)
  .map(({ name, startTime, endTime }) => ({ name, seconds: (endTime - startTime) / 1000 }))
  .toSorted((a, b) => b.seconds - a.seconds)
  .slice(0, 10);

if (slowest.length > 0) console.log('\nThe slowest test files:');
for (const { name, seconds } of slowest) {
  // The quick tests run in a copy of the course, so their paths begin elsewhere.
  const file = name.slice(name.lastIndexOf('/grader/') + 1);
  console.log(`${seconds.toFixed(0).padStart(6)} s  ${file}`);
}
