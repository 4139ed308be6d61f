import { checkCore } from './core.ts';
import { ALIAS_TARGETS, IMPORT_RULES, type ImportRule } from './import-rules.ts';
import { PROVIDED_FILES } from './provided-files.ts';
import { formatProblem, type Problem } from '../problem.ts';
import { scanImports, type Import } from './scan-imports.ts';
import { checkSiblings } from './siblings.ts';
import type { FileTree } from './tree.ts';

const RULES_FILE = 'grader/tools/check/import-rules.ts';

/** Checks every TypeScript file's imports against `IMPORT_RULES`, and their direction. */
export async function checkImports(tree: FileTree): Promise<Problem[]> {
  const sources = tree.files.filter((file) => /\.[cm]?ts$/.test(file) && !file.endsWith('.d.ts'));
  const { found, problems } = await scanImports(sources, tree);
  const names = readImportAliases(tree);
  const resolved = found.map((one) => ({ ...one, target: resolveAlias(one.target, names) }));
  const all = [
    ...problems,
    ...checkAliasTargets(names),
    ...found.flatMap((one) => checkImport(one, resolveAlias(one.target, names)) ?? []),
    ...checkSiblings(resolved),
    ...checkCore(resolved),
  ];
  return all.toSorted((a, b) => (formatProblem(a) < formatProblem(b) ? -1 : 1));
}

const BUILT_IN_LAB = /^lab[1-7]-/;

/** The `#` aliases in package.json, with their target paths. */
type ImportAliases = readonly (readonly [name: string, path: string])[];

function readImportAliases({ files, read }: FileTree): ImportAliases {
  if (!files.includes('package.json')) return [];
  const { imports = {} } = JSON.parse(read('package.json')) as { imports?: Record<string, string> };
  return Object.entries(imports).map(([name, to]) => [name, to.replace(/^\.\//, '')]);
}

function resolveAlias(target: string, names: ImportAliases): string {
  for (const [name, to] of names) {
    if (name === target) return to;
    if (name.endsWith('*') && target.startsWith(name.slice(0, -1)))
      return to.replace('*', () => target.slice(name.length - 1));
  }
  return target;
}

const checkAliasTargets = (names: ImportAliases): Problem[] =>
  names.flatMap(([name, to]) => {
    const [, homes = []] =
      Object.entries(ALIAS_TARGETS).find(([one]) => patternToRegExp(one).test(name)) ?? [];
    if (homes.some((home) => patternToRegExp(home).test(to))) return [];
    const allowed = homes.join(', ') || 'nowhere';
    return [
      {
        file: 'package.json',
        text: `leads ${name} to ${to}. By ${RULES_FILE}, it may lead to ${allowed}.`,
      },
    ];
  });

/**
 * Returns a problem if the importing file's rule doesn't allow this import.
 * @param resolved the import's target, after resolving any `#` alias
 */
function checkImport(
  { file, line, specifier, target, typeOnly }: Import,
  resolved: string,
): Problem | undefined {
  const row = findRule(file);
  if (!row) return { file, text: `stands in no row of ${RULES_FILE}. Add one: who may it import?` };
  const { rule, lab } = row;
  const fits = (pattern: string): boolean =>
    expandPattern(pattern, lab)
      .map(patternToRegExp)
      .some((one) => one.test(target) || one.test(resolved));
  const never = rule.forbidden?.some(fits);
  const withType = rule.allowed.filter((pattern) => pattern.startsWith('type '));
  const asType = withType.some((pattern) => fits(pattern.slice('type '.length)));
  const extras = BUILT_IN_LAB.test(lab ?? '') ? [] : (rule.allowedInAddedLabs ?? []);
  if (!never && [...rule.allowed, ...extras].some(fits)) return undefined;
  if (asType && typeOnly) return undefined;
  if (asType) {
    const text = `imports values from "${specifier}": ${rule.reason}. Write \`import type\`.`;
    return { file, line, text };
  }
  const allowed = rule.allowed.flatMap((pattern) => expandPattern(pattern, lab)).join(', ');
  const advice = never ? '' : ` It may import ${allowed}.`;
  const text = `imports "${specifier}": ${rule.reason}.${advice}`;
  return { file, line, text };
}

function findRule(file: string): { rule: ImportRule; lab: string | undefined } | undefined {
  for (const rule of IMPORT_RULES) {
    for (const pattern of rule.from) {
      const match = patternToRegExp(pattern).exec(file);
      if (match) return { rule, lab: match.groups?.['lab'] };
    }
  }
  return undefined;
}

/** Expands the `{given}`, `{earlier}` and `{lab}` placeholders in a pattern. */
function expandPattern(pattern: string, lab: string | undefined): string[] {
  if (pattern.includes('{given}')) {
    const given =
      lab === undefined ? [...PROVIDED_FILES.values()].flat() : (PROVIDED_FILES.get(lab) ?? []);
    return given.flatMap((name) => expandPattern(pattern.replace('{given}', name), lab));
  }
  if (pattern.includes('{earlier}')) {
    const before = Number(/\d+/.exec(lab ?? '')?.[0] ?? 1) - 1;
    return Array.from({ length: before }, (_, index) =>
      pattern.replace('{earlier}', `lab${index + 1}`),
    );
  }
  return [lab === undefined ? pattern : pattern.replaceAll('{lab}', lab)];
}

const escapeRegExp = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

function patternToRegExp(pattern: string): RegExp {
  const words: Record<string, string> = {
    '**/': '(?:.*/)?',
    '**': '.*',
    '*': '[^/]*',
    '{lab}': '(?<lab>lab\\d+-[a-z0-9-]+)',
  };
  const parts = pattern.split(/(\*\*\/|\*\*|\*|\{lab\})/);
  return new RegExp(`^${parts.map((part) => words[part] ?? escapeRegExp(part)).join('')}$`);
}
