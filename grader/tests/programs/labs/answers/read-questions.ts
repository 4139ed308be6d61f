/** Reads notes/questions.md, so that the tests check what the page tells students to expect. */
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../../../../course/paths.ts';

function parseQuestion(section: string) {
  const text = section.replaceAll(/\s+/g, ' ');
  const find = (pattern: RegExp) => {
    const found = pattern.exec(text)?.[1];
    if (found === undefined) throw new Error(`Question ${text.slice(0, 3)} lacks ${pattern}.`);
    return found;
  };
  return {
    id: find(/^(\d\.\d) /),
    step: find(/\*After step (\w+)\.\*/),
    killer: find(/\*\*Check\*\*.*?`npm run grade ([\w-]+)`/),
    rule: find(/The report names `([\w-]+)`/),
    suggestsBoard: text.includes('**Check** by hand'),
    /** The buttons that the key's moves name, if it has any moves. */
    buttons: text.split('**By hand.**')[1]?.match(/(?<= \*\*)[\w ]+(?=\*\*)/g),
  };
}

export function readQuestions(labId: string) {
  const page = fs.readFileSync(path.join(ROOT, 'notes/questions.md'), 'utf8');
  const section = page.split(/^## /m).find((text) => text.startsWith(`Lab ${labId.slice(3)}\n`));
  return section?.split(/^### /m).slice(1).map(parseQuestion) ?? [];
}
