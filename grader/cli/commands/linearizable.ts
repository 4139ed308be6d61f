import path from 'node:path';
import type { StoreOperation, Verdict } from '#harness';
import { formatCommand } from '../../course/format-command.ts';
import { escapeControlChars } from '../../util/escape-control-chars.ts';
import { UsageError } from '../../util/usage-error.ts';
import { fuzzChecker } from '../../tools/linearizability/fuzz.ts';
import { fuzzTransactionChecker } from '../../tools/serializability/fuzz.ts';
import {
  MODELS,
  readNumber,
  type RecordedHistory,
  type Value,
} from '../../formats/histories/recorded-history.ts';
import { listHistoryFiles, readHistoryFile } from '../../formats/histories/history-file.ts';
import { judgeHistory, type ReadingOptions } from '../../formats/histories/judge-history.ts';
import { formatCount } from '../../formats/text/format-count.ts';
import { resolveTypedPath } from '../args/typed-path.ts';
import type { CommandLine, Flags } from '../declarations/index.ts';

const VERDICTS: Readonly<Record<Verdict['status'], string>> = {
  yes: 'linearizable',
  no: 'not linearizable',
  unknown: 'unknown',
};

/** How many of a counterexample's operations to list, nearest to its bad result first. */
const MAX_PLACES = 10;
const [EXIT_GOOD, EXIT_BAD, EXIT_NO_VERDICT] = [0, 1, 2];

function readInitial(typed: string): Value {
  if (typed === 'nil' || typed === 'null') return null;
  return /^-?\d+(\.\d+)?$/.test(typed) ? readNumber(typed) : { text: typed, kind: 'text' };
}

/** @throws UsageError */
function readOptions(flags: Flags<'linearizable'>): ReadingOptions {
  const model = MODELS.find((one) => one === flags.model);
  if (model !== flags.model)
    throw new UsageError(`There is no model "${flags.model}". Available: ${MODELS.join(', ')}.`);
  return { model, initial: flags.initial === undefined ? undefined : readInitial(flags.initial) };
}

/** Explains why a history isn't linearizable, pointing to the relevant operations in its file. */
function explainVerdict(verdict: Verdict, { operations, format }: RecordedHistory): string {
  if (verdict.status === 'yes') return '';
  if (verdict.status === 'unknown') return '  The search gave up: too many operations overlap.';
  const core = verdict.core.flatMap((index) => operations[index] ?? []);
  const unexplained = operations[verdict.unexplained ?? -1]?.place ?? 0;
  const places = core
    .map(({ place }) => place)
    .toSorted((a, b) => Math.abs(a - unexplained) - Math.abs(b - unexplained))
    .slice(0, MAX_PLACES)
    .toSorted((a, b) => a - b);
  const unit = format === 'json' ? 'operation' : 'line';
  const blame = core.length > 1 ? ` The result at ${unit} ${unexplained} can't be explained.` : '';
  const see = `See ${unit}${core.length > 1 ? 's' : ''} ${places.join(', ')}`;
  const more = core.length > MAX_PLACES ? `, and ${core.length - MAX_PLACES} more` : '';
  const readsNil = format === 'jepsen' && core.some(({ op, value }) => op === 'get' && !value);
  const remark = readsNil
    ? ' A read of nil means the key was unset here; Knossos would accept it anywhere.'
    : '';
  return `  ${verdict.reason} ${see}${more}.${blame}${remark}`;
}

type FileResult = { readonly code: number; readonly hasExpectation?: boolean };

/** Checks one history, and prints a line. @throws UsageError */
function checkFile(file: string, options: ReadingOptions): FileResult {
  const history = readHistoryFile(file);
  const { name = path.basename(file), isLinearizable, operations } = history;
  const started = performance.now();
  const verdict = judgeHistory(history, options);
  const ms = (performance.now() - started).toFixed(1);
  if (typeof verdict === 'string')
    throw new UsageError(`${file} is ambiguous: the verdict depends on ${verdict}.`);
  const hasExpectation = isLinearizable !== undefined;
  const expected = isLinearizable === false ? 'no' : 'yes';
  const isRight = verdict.status === expected;
  const difference = isRight ? 'as expected' : `expected: ${VERDICTS[expected]}`;
  const columns = [
    `${isRight ? '✓' : '✗'} ${name}`,
    VERDICTS[verdict.status].padEnd(16),
    hasExpectation ? difference : formatCount(operations.length, 'operation'),
    `${ms} ms${explainVerdict(verdict, history)}`,
  ];
  console.log(escapeControlChars(columns.join('  ')));
  if (verdict.status === 'unknown') return { code: EXIT_NO_VERDICT, hasExpectation };
  return { code: isRight ? EXIT_GOOD : EXIT_BAD, hasExpectation };
}

/** Checks each file, continuing past unreadable ones. Returns an exit code for each. */
function checkFiles(files: readonly string[], options: ReadingOptions): number[] {
  const results = files.map((file): FileResult => {
    try {
      return checkFile(file, options);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      console.error(escapeControlChars(error.message));
      return { code: EXIT_NO_VERDICT };
    }
  });
  const count = (code: number): number => results.filter((one) => one.code === code).length;
  const hasExpectations = results.some(({ hasExpectation }) => hasExpectation);
  const good = hasExpectations ? 'as expected' : 'linearizable';
  const without = count(EXIT_NO_VERDICT) > 0 ? `, ${count(EXIT_NO_VERDICT)} without a verdict` : '';
  if (results.length > 1 || hasExpectations)
    console.log(`${count(EXIT_GOOD)} of ${results.length} histories ${good}${without}`);
  return results.map(({ code }) => code);
}

const formatOperation = ({ client, operation, ...rest }: StoreOperation): string =>
  `  ${client} ${JSON.stringify(operation)} ${JSON.stringify(rest)}`;

function runFuzz(histories: number): boolean {
  // Use new histories on every run. The printed seed makes them reproducible.
  const seed = String(Date.now());
  const { compared, linearizable, mismatch } = fuzzChecker(seed, histories);
  const count = `${compared.toLocaleString('en')} random histories (seed ${seed})`;
  if (!mismatch) {
    console.log(`✓ ${count}: the checker and brute force agree; ${linearizable} are linearizable`);
    return true;
  }
  console.log(`✗ ${count}: ${mismatch.error}`);
  for (const one of mismatch.history) console.log(formatOperation(one));
  return false;
}

/** Like `runFuzz`, but tests the checker for multi-key transactions. */
function runTransactionFuzz(histories: number): boolean {
  const seed = String(Date.now());
  const { compared, serializable, mismatch } = fuzzTransactionChecker(seed, histories);
  const count = `${compared.toLocaleString('en')} random histories of transactions (seed ${seed})`;
  if (!mismatch) {
    console.log(`✓ ${count}: both agree; ${serializable} are strictly serializable`);
    return true;
  }
  console.log(`✗ ${count}: the checker and brute force do not agree`);
  for (const one of mismatch) console.log(`  ${JSON.stringify(one)}`);
  return false;
}

/** `npm run linearizable PATH` checks histories. With `--fuzz N`, it tests the checkers. */
export function linearizableCommand({
  words,
  flags,
}: CommandLine<'linearizable'>): Promise<number> {
  const histories = flags.fuzz;
  if (words.length === 0 && histories === undefined)
    throw new UsageError(
      `Specify a history file or a folder of histories: ${formatCommand('linearizable FILE')}`,
    );
  const files = words.flatMap((word) => listHistoryFiles(resolveTypedPath(word)));
  const codes = checkFiles(files, readOptions(flags));
  if (histories !== undefined)
    for (const run of [runFuzz, runTransactionFuzz])
      codes.push(run(histories) ? EXIT_GOOD : EXIT_BAD);
  return Promise.resolve(Math.max(...new Set(codes)));
}
