// Students often type `npm test lab1` for `npm run open lab1`. This file is plain JavaScript, so
// that they can be told before anything is installed.
import fs from 'node:fs';
import path from 'node:path';

function listLabIds(workspace) {
  const folder = path.join(workspace, 'labs');
  const names = fs.existsSync(folder) ? fs.readdirSync(folder) : [];
  return names.flatMap((name) => /^lab\d+(?=-)/.exec(name) ?? []);
}

function describeRun(labs, { isRegeneration, options }, isClone) {
  if (!isClone || /--project[ =]labs\b/.test(options.join(' ')))
    return `Running the open tests of ${labs}, and any that you added.`;
  if (isRegeneration) return `Regenerating the course's own files for ${labs}.`;
  return (
    `Running the course's own tests for ${labs}, which are meant for its maintainers.\n` +
    'They take several minutes, and expect untouched labs. Press Ctrl-C to stop.'
  );
}

/**
 * If the arguments of `npm test` name a lab, part or step, says what is about to run.
 * @returns false if there is nothing to run
 */
export function announceTests(tests, root, workspace) {
  const ids = listLabIds(workspace);
  const words = tests.filters.map((word) => word.toLowerCase());
  const targets = words.filter((word) => ids.includes(/^(lab\d+)([a-z]\d*)?$/.exec(word)?.[1]));
  if (targets.length === 0 || words[0] === 'windows') return true;
  const labs = targets.filter((word) => ids.includes(word));
  const pieces = targets.filter((word) => !ids.includes(word));
  const lines = [];
  if (pieces.length > 0)
    lines.push(
      `npm test can't select a part or a step, so it runs nothing for ${pieces.join(', ')}.`,
    );
  if (labs.length > 0) lines.push(describeRun(labs.join(', '), tests, workspace === root));
  lines.push(`To test your own code: npm run open ${pieces[0] ?? labs[0]}`);
  console.error(lines.join('\n'));
  return pieces.length < words.length;
}
