/** Runs the TypeScript language service in a worker. */
import ts from 'typescript';
import {
  COMPILER_HINT,
  keepSharedErrors,
  LENIENT_OPTIONS,
  type TypeDiagnostic,
} from '../../../practice/debug/type-diagnostics.ts';
import type { Files } from '../editor-data.ts';
import { findSilentMistakes } from './find-silent-mistakes.ts';
import { FORMAT, formatFile, toEdit } from './format-file.ts';
import type { QueryResults, TypeQuery, Suggestion } from './type-queries.ts';

type QueryHandlers = {
  readonly [K in keyof QueryResults]: (
    file: string,
    at: number,
    chosen?: Suggestion,
  ) => QueryResults[K];
};

const PREFERENCES: ts.UserPreferences = {
  includeCompletionsForModuleExports: true,
  allowIncompleteCompletions: true,
  importModuleSpecifierEnding: 'js',
  quotePreference: 'single',
};

/** Auto-imports are limited to the lab's own files (`./`), `#harness` and `#labN`. */
const IMPORTABLE = /^(\.\/|#)/;

function listEntries(service: ts.LanguageService, file: string, at: number) {
  const entries = service.getCompletionsAtPosition(file, at, PREFERENCES)?.entries ?? [];
  return entries
    .map((entry) => ({ entry, module: entry.hasAction ? entry.source : undefined }))
    .filter(({ module }) => module === undefined || IMPORTABLE.test(module));
}

function findSignature(
  service: ts.LanguageService,
  file: string,
  at: number,
): QueryResults['signature'] {
  const help = service.getSignatureHelpItems(file, at, undefined);
  const item = help?.items[help.selectedItemIndex];
  if (!help || !item) return undefined;
  const all = item.parameters.map(({ displayParts }) => ts.displayPartsToString(displayParts));
  const i = Math.min(help.argumentIndex, Math.max(0, all.length - 1));
  return [
    ts.displayPartsToString(item.prefixDisplayParts) +
      all
        .slice(0, i)
        .map((one) => `${one}, `)
        .join(''),
    all[i] ?? '',
    all
      .slice(i + 1)
      .map((one) => `, ${one}`)
      .join('') + ts.displayPartsToString(item.suffixDisplayParts),
  ];
}

function findDefinition(
  service: ts.LanguageService,
  file: string,
  at: number,
): QueryResults['definition'] {
  const [found] = service.getDefinitionAtPosition(file, at) ?? [];
  const source = found && service.getProgram()?.getSourceFile(found.fileName);
  if (!found || !source) return undefined;
  const { start, length } = found.contextSpan ?? found.textSpan;
  const comment = /\/\*\*(?:(?!\*\/)[^])*\*\/\s*$/.exec(source.text.slice(0, start))?.[0] ?? '';
  return {
    path: found.fileName.slice(1),
    line: source.getLineAndCharacterOfPosition(found.textSpan.start).line + 1,
    text: comment + source.text.slice(start, start + length),
  };
}

/** Reports only the first syntax error, if any, since one missing brace can cause dozens more. */
function findDiagnostics(service: ts.LanguageService, file: string): ts.Diagnostic[] {
  const [first] = service.getSyntacticDiagnostics(file);
  if (first) return [first];
  const program = service.getProgram();
  const source = program?.getSourceFile(file);
  const mistakes = program && source ? findSilentMistakes(program, source) : [];
  return [...mistakes, ...service.getSemanticDiagnostics(file)];
}

/** Keeps a message's first line, unless the next one points to a missing await. */
function summarizeMessage(message: ts.Diagnostic['messageText']): string {
  if (typeof message === 'string') return message;
  const reason = message.next?.[0]?.messageText;
  return reason?.startsWith("Type 'Promise<") ? reason : message.messageText;
}

/** Checks the program's files in the folder of `entry`. */
function checkProgram(service: ts.LanguageService, entry: string): TypeDiagnostic[] {
  const folder = entry.replace(/[^/]*$/, '');
  const sources = service.getProgram()?.getSourceFiles() ?? [];
  return sources
    .filter(({ fileName }) => fileName.startsWith(folder))
    .flatMap((source) =>
      findDiagnostics(service, source.fileName).map(({ start = 0, code, messageText }) => {
        const { line, character } = source.getLineAndCharacterOfPosition(start);
        const message = summarizeMessage(messageText);
        return {
          file: source.fileName.slice(1),
          line: line + 1,
          column: character + 1,
          code,
          message,
        };
      }),
    );
}

function findDetails(
  service: ts.LanguageService,
  file: string,
  at: number,
  chosen: Suggestion | undefined,
): QueryResults['details'] {
  const { entry } =
    listEntries(service, file, at).find(
      (one) => one.entry.name === chosen?.label && one.module === chosen.module,
    ) ?? {};
  if (!entry) return undefined;
  const { name, source, data } = entry;
  const found = service.getCompletionEntryDetails(
    file,
    at,
    name,
    FORMAT,
    source,
    PREFERENCES,
    data,
  );
  const changes = found?.codeActions?.[0]?.changes.flatMap(({ textChanges }) => textChanges) ?? [];
  return {
    type: ts.displayPartsToString(found?.displayParts),
    comment: ts.displayPartsToString(found?.documentation),
    edits: changes.map(toEdit),
  };
}

const createHandlers = (
  service: ts.LanguageService,
  lenient: ts.LanguageService,
): QueryHandlers => ({
  problems: (file) =>
    findDiagnostics(service, file).map(({ start = 0, length = 0, messageText }) => ({
      from: start,
      to: start + length,
      message: ts.flattenDiagnosticMessageText(messageText, '\n').replace(COMPILER_HINT, ''),
    })),
  diagnostics(file) {
    const strict = checkProgram(service, file);
    return strict.length === 0 ? [] : keepSharedErrors(strict, checkProgram(lenient, file));
  },
  labErrors: (file) => checkProgram(service, file),
  format: (file) => formatFile(service, file),
  suggestions: (file, at) =>
    listEntries(service, file, at).map(({ entry: { name, kind, sortText }, module }) => ({
      label: name,
      kind,
      rank: Number.parseInt(sortText) || 20,
      module,
    })),
  details: (file, at, chosen) => findDetails(service, file, at, chosen),
  signature: (file, at) => findSignature(service, file, at),
  definition: (file, at) => findDefinition(service, file, at),
  description(file, at) {
    const info = service.getQuickInfoAtPosition(file, at);
    if (!info) return undefined;
    const { start, length } = info.textSpan;
    const [type, comment] = [info.displayParts, info.documentation];
    return {
      from: start,
      to: start + length,
      type: ts.displayPartsToString(type),
      comment: ts.displayPartsToString(comment),
    };
  },
});

/**
 * @param fixed the files that never change, such as the standard library and the harness
 * @param compilerOptions options in tsconfig.json format
 */
export function serveTypeQueries(fixed: Files, compilerOptions: object): void {
  const { options } = ts.convertCompilerOptionsFromJson(compilerOptions, '/');
  const globals = Object.keys(fixed).filter((path) => /^labs\/.*\.d\.ts$/.test(path));
  let [files, roots]: [Files, string[]] = [{}, []];
  const read = (file: string): string | undefined => files[file.slice(1)] ?? fixed[file.slice(1)];
  const createService = (settings: ts.CompilerOptions): ts.LanguageService =>
    ts.createLanguageService({
      getCompilationSettings: () => settings,
      getScriptFileNames: () => roots,
      getScriptVersion: (file) => files[file.slice(1)] ?? '',
      getScriptSnapshot(file) {
        const text = read(file);
        return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
      },
      getCurrentDirectory: () => '/',
      getDefaultLibFileName: () => '/lib.d.ts',
      useCaseSensitiveFileNames: () => true,
      fileExists: (file) => read(file) !== undefined,
      readFile: read,
    });
  const handlers = createHandlers(
    createService(options),
    createService({ ...options, ...LENIENT_OPTIONS }),
  );
  addEventListener('message', ({ data, ports: [port] }: MessageEvent<TypeQuery>) => {
    files = data.files;
    // Include all of the lab's files as roots, so that their exports are offered as auto-imports.
    const folder = `${data.path.split('/', 2).join('/')}/`;
    const beside = Object.keys(files).filter(
      (path) => path.startsWith(folder) && data.kind !== 'diagnostics',
    );
    roots = [...new Set([...globals, 'labs/harness/index.ts', ...beside, data.path])].map(
      (path) => `/${path}`,
    );
    try {
      port?.postMessage(handlers[data.kind](`/${data.path}`, data.at, data.chosen));
    } catch {
      // The compiler can throw on incomplete code. Return no result, and keep serving requests.
      port?.postMessage(undefined);
    }
  });
}
