/** Builds the game's scripts and stylesheet. */
import fs from 'node:fs';
import path from 'node:path';
import { transform, type Plugin } from 'esbuild';
import { quotePath } from '../../engine/parent/bundle/host-bundle.ts';
import { ROOT } from '../../course/paths.ts';
import { loadLabKit } from '../../engine/parent/scenarios/load-kit.ts';
import { readCourseVersion } from '../../course/course-release.ts';
import { safetyRules, type Rule } from '../../kit/monitor.ts';
import { bundleEntries } from '../figures/bundle-entries.ts';
import type { Level } from './level.ts';
import { findLabOf, findProgramFiles, listLevels } from './programs.ts';
import type { Programs } from './run/opponents.ts';
import * as systems from './run/systems.ts';

/**
 * Browser replacements for modules. The sandbox normally provides `node:assert`, but the game runs
 * only our own programs and has no sandbox. `@noble` is empty because no level uses cryptography.
 */
const STAND_INS: Readonly<Record<string, string>> = {
  'node:assert': `export { assert as default } from './grader/engine/language/assert.ts';`,
  '@noble': 'module.exports = {};',
};

const useStandIns: Plugin = {
  name: 'stand-ins of the game',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^(node:assert|@noble)/ }, ({ path: name }) => ({
      path: name.split('/')[0] ?? '',
      namespace: 'page',
    }));
    onLoad({ filter: /./, namespace: 'page' }, ({ path: name }) => ({
      contents: STAND_INS[name] ?? '',
      resolveDir: ROOT,
    }));
  },
};

/** The rules that the game checks, for each system, without their long explanations. */
export async function listRules(levels: readonly Level[]): Promise<Programs['rules']> {
  const listed: Record<string, Rule[]> = {};
  for (const { system } of levels) {
    const lab = findLabOf(system);
    const checked = (systems as Programs['systems'])[system].monitor.rules;
    const all = lab ? safetyRules((await loadLabKit(lab)).rules) : [];
    // Skip the rules for part E and later, since these programs don't implement the challenges.
    listed[system] = all
      .filter(({ id, from }) => from < 'E' && checked.includes(id))
      .map(({ id, sentence, from }) => ({ id, sentence, from }) as Rule);
  }
  return listed;
}

/** @param source the module in `run/` that exports the systems for these levels */
async function writeEntry(levels: readonly Level[], source: string): Promise<string> {
  const ids = listLevels().map(({ id }) => id);
  const files = [...new Set(levels.flatMap(findProgramFiles))];
  const programs = levels.map(
    (level) =>
      `'${level.id}': [${findProgramFiles(level)
        .map((file) => `p${files.indexOf(file)}`)
        .join()}]`,
  );
  return `
    ${files.map((file, i) => `import { start as p${i} } from ${quotePath(file)};`).join('\n')}
    import * as systems from './grader/site/game/run/${source}.ts';
    import { openGame } from './grader/site/game/page/main.ts';
    openGame(${JSON.stringify(readCourseVersion())}, ${JSON.stringify(ids)}, {
      systems,
      starts: { ${programs.join()} },
      rules: ${JSON.stringify(await listRules(levels))},
    });
  `;
}

/** Builds the game's files, keyed by name within `assets/`. */
export async function buildGame(): Promise<Readonly<Record<string, string>>> {
  const options = { platform: 'browser' as const, plugins: [useStandIns] };
  const levels = listLevels();
  const entries = {
    all: await writeEntry(levels, 'systems'),
    // The front page shows only the first level, so it gets its own bundle of about half the size.
    first: await writeEntry(levels.slice(0, 1), 'bank'),
  };
  const { all = '', first = '' } = await bundleEntries(entries, options);
  const style = ['figures/page/picture.css', 'game/page/game.css']
    .map((file) => fs.readFileSync(path.join(ROOT, 'grader/site', file), 'utf8'))
    .join('\n');
  const { code } = await transform(style, { loader: 'css', minify: true, target: 'chrome123' });
  return { 'break-it.js': all, 'first-level.js': first, 'break-it.css': code };
}
