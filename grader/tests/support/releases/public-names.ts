/**
 * Uses the compiler to list the names available to user code. Each line has a path and its members:
 * `#kit/lab1 BankStory nemesis: drop hold …`. In a path, `(0)` is the first argument, `()` is the
 * result, and `[]` is the element of an array, map or promise.
 */
import fs from 'node:fs';
import path from 'node:path';
import { API, SignatureKind, SymbolFlags } from 'typescript/sync';
import type { Checker, Project, Symbol as NamedThing, Type } from 'typescript/sync';

/** Maps a member name or path segment to its type. */
type Members = ReadonlyMap<string, () => Type | undefined>;

/** Members that are internal to the simulator and the grader. */
const MACHINERY = [
  /\b(World \(\)|world|Recorder \(0\)) (kernel|recorder|watchdog|enter\w*|bug|reportBug)$/,
  /\b(World \(\)|world|Recorder \(0\)) (current\w*|telling|unfinished\w*|firstDials)$/,
  / network (scribe|fateOf|fateRecorder|recordedFates|check)$/,
  / nodes \[\] (streams|life (?!number$)\w+)$/,
  /WorldOptions (heartbeat|watchdog)$/,
  /Intervention \(\) (act|takes|handle|intercepts)$/,
  /Puppet \(0\)$/,
  / kit rules \w+$/,
  /MapReduceStory \(\) setbacks$/,
];

/**
 * Matches Lab 7's internals. A function in its solution is public only if the provided entry file
 * also exports that function.
 */
const INSIDE_LAB7 = [
  /^solutions\/lab7-project\/\S+ (?!(start|createRegister|createConsensus|createStore)$)\w+$/,
  /^grader\/labs\/lab7-project\/mutants\//,
];

const listSources = (root: string, folder: string): string[] =>
  fs.existsSync(path.join(root, folder))
    ? fs
        .readdirSync(path.join(root, folder))
        .filter((file) => /(?<!\.test)\.ts$/.test(file))
        .map((file) => `${folder}/${file}`)
    : [];

const readImports = (root: string): Readonly<Record<string, string>> =>
  (JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8')) as { imports: object })
    .imports as Record<string, string>;

/** Lists the public modules: the `#` import aliases and the files listed in docs/public.md. */
function listPublicModules(root: string): string[] {
  const { '#course/*': hasSuites, ...imports } = readImports(root);
  const labs = fs
    .readdirSync(path.join(root, 'solutions'))
    .filter((name) => name.startsWith('lab'));
  const files = labs.flatMap((lab) => {
    const ofSuites = [`solutions/${lab}`, `grader/labs/${lab}/mutants/shared`];
    const folders = [`labs/${lab}`, ...(hasSuites ? ofSuites : [])];
    return [...folders.flatMap((one) => listSources(root, one)), `labs/${lab}/plays/define.ts`];
  });
  const all = [...files, ...(hasSuites ? ['grader/kit/monitor.ts'] : [])];
  return [...Object.keys(imports), ...all.filter((file) => fs.existsSync(path.join(root, file)))];
}

const isOurs = ({ name, declarations }: NamedThing): boolean =>
  !/^(#|__)/.test(name) && declarations.some((one) => !/node_modules|^bundled:/.test(one.path));

function listMembers(checker: Checker, whole: Type): Members {
  const members = new Map<string, () => Type | undefined>();
  const type = checker.getNonNullableType(whole) ?? whole;
  for (const one of type.isUnionType() ? type.getTypes() : [type]) {
    if (!one.isObjectType() && !one.isIntersectionType()) continue;
    const add = (name: string, find: () => Type | undefined): unknown =>
      members.has(name) || members.set(name, find);
    const symbol = one.getSymbol();
    if (one.isTypeReference() && symbol && !isOurs(symbol)) {
      add('[]', () => checker.getTypeArguments(one).at(-1));
      continue;
    }
    for (const field of checker.getPropertiesOfType(one).filter(isOurs))
      add(field.name, () => checker.getTypeOfSymbol(field));
    for (const kind of [SignatureKind.Call, SignatureKind.Construct]) {
      const [signature] = checker.getSignaturesOfType(one, kind);
      if (!signature) continue;
      for (const index of signature.parameters.keys())
        add(`(${index})`, () => checker.getParameterType(signature, index));
      add('()', () => checker.getReturnTypeOfSignature(signature));
    }
  }
  return members;
}

function listExports({ program, checker }: Project, root: string, module: string): Members {
  const source = program.getSourceFile(path.join(root, readImports(root)[module] ?? module));
  const symbol = source && checker.getSymbolAtLocation(source);
  const findType = (exported: NamedThing): Type | undefined => {
    const meant =
      exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    const isValue = meant.flags & SymbolFlags.Value;
    return isValue ? checker.getTypeOfSymbol(meant) : checker.getDeclaredTypeOfSymbol(meant);
  };
  const exports = symbol ? checker.getExportsOfModule(symbol) : [];
  return new Map(exports.map((one) => [one.name, () => findType(one)]));
}

function withProject<T>(root: string, use: (project: Project) => T): T {
  const api = new API({ cwd: root });
  try {
    const snapshot = api.createSnapshot({ openProjects: [path.join(root, 'tsconfig.json')] });
    const [project] = snapshot.getProjects();
    if (!project) throw new Error(`${root} has no tsconfig.json`);
    return use(project);
  } finally {
    api.close();
  }
}

/** Each type is listed once, at the shortest path that leads to it. */
export const listPublicNames = (root: string): string[] =>
  withProject(root, (project) => {
    const seen = new Set<number>();
    const queue = listPublicModules(root).map((at) => ({
      at,
      members: listExports(project, root, at),
    }));
    const lines: string[] = [];
    for (const { at, members } of queue) {
      const isPublic = (name: string): boolean =>
        ![...MACHINERY, ...INSIDE_LAB7].some((one) => one.test(`${at} ${name}`));
      const names = [...members.keys()].filter(isPublic);
      if (names.some((name) => !['()', '[]'].includes(name)))
        lines.push(`${at}: ${names.join(' ')}`);
      for (const name of names) {
        const type = members.get(name)?.();
        if (!type || seen.has(type.id)) continue;
        seen.add(type.id);
        queue.push({ at: `${at} ${name}`, members: listMembers(project.checker, type) });
      }
    }
    return lines.toSorted();
  });

/** For each list of public names, returns the paths of any names missing from the course. */
export const findMissingNames = (root: string, lists: readonly (readonly string[])[]): string[][] =>
  withProject(root, (project) => {
    const known = new Map<string, Members>();
    const findMembers = (steps: readonly string[]): Members => {
      const [at, last = ''] = [steps.join(' '), steps.at(-1)];
      if (!known.has(at) && steps.length === 1) known.set(at, listExports(project, root, at));
      if (!known.has(at)) {
        const type = findMembers(steps.slice(0, -1)).get(last)?.();
        known.set(at, type ? listMembers(project.checker, type) : new Map());
      }
      return known.get(at) ?? new Map();
    };
    const findMissing = (line: string): string[] => {
      const [at = '', names = ''] = line.split(': ');
      const members = findMembers(at.split(' '));
      const missing = names.split(' ').filter((name) => !members.has(name));
      return missing.length > 0 ? [`${at}: ${missing.join(' ')}`] : [];
    };
    return lists.map((lines) => lines.flatMap(findMissing));
  });
