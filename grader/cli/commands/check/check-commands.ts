/** Checks that package.json, the startup scripts and the docs match the command declarations. */
import path from 'node:path';
import { writeFileAtomic } from '../../../util/write-file-atomic.ts';
import type { Problem } from '../../../tools/problem.ts';
import type { FileTree } from '../../../tools/check/tree.ts';
import { COMMANDS } from '../../declarations/index.ts';
import { formatCommandsPage } from './commands-page.ts';

const PAGE = 'docs/commands.md';
const START_FILE = 'grader/start.mjs';
const LAUNCH_FILE = 'grader/launch.mjs';
const BUNDLER_FILE = 'grader/bundled-cli.mjs';
const START = `node ${START_FILE}`;

/**
 * Checks that package.json has one script per command. The list has to be duplicated there, because
 * npm reads it before our code runs.
 */
function checkScripts({ read }: FileTree): Problem[] {
  const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> };
  const missing = Object.keys(COMMANDS)
    .filter((name) => scripts[name] !== `${START} ${name}`)
    .map((name) => `lacks the script "${name}": "${START} ${name}".`);
  const undeclared = Object.entries(scripts)
    .filter(([name, line]) => line === `${START} ${name}` && !Object.hasOwn(COMMANDS, name))
    .map(([name]) => `has the script "${name}", but no such command is declared.`);
  return [...missing, ...undeclared].map((text) => ({ file: 'package.json', text }));
}

/**
 * Checks that every command name hard-coded in a startup script is a declared command. The script
 * doesn't have to list every command.
 */
function checkStart({ read }: FileTree, file: string): Problem[] {
  const lists = read(file).match(/(?<!importFromCourse\(root, )\[\s*('[a-z-]+',?\s*)+\]/g) ?? [];
  return (lists.join().match(/[a-z-]+/g) ?? [])
    .filter((name) => !Object.hasOwn(COMMANDS, name))
    .map((name) => ({ file, text: `names "${name}", but no such command is declared.` }));
}

/** @param fixIn if set, an outdated docs/commands.md is regenerated under this root */
export function checkCommands(tree: FileTree, fixIn?: string): Problem[] {
  const named = [START_FILE, LAUNCH_FILE, BUNDLER_FILE].flatMap((file) => checkStart(tree, file));
  const problems = [...checkScripts(tree), ...named];
  const page = formatCommandsPage();
  if (tree.files.includes(PAGE) && tree.read(PAGE) === page) return problems;
  if (fixIn === undefined) {
    const text = "doesn't match the command declarations. Run: npm run check -- --fix";
    return [...problems, { file: PAGE, text }];
  }
  writeFileAtomic(path.join(fixIn, PAGE), page);
  return problems;
}
