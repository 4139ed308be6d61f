/**
 * Checks a history. If the file can be interpreted in several ways, a verdict is returned only if
 * it is the same for each interpretation.
 */
import { checkStore, type Verdict } from '#harness';
import {
  applyReading,
  type HistoryModel,
  type Reading,
  type RecordedHistory,
  type Value,
} from './recorded-history.ts';

/** The user's `--model` and `--initial` options. */
export type ReadingOptions = {
  readonly model?: HistoryModel | undefined;
  readonly initial?: Value | undefined;
};

/** An alternative interpretation, and the question to ask the user if it changes the verdict. */
type Ambiguity = Partial<Reading> & { readonly question: string };

const listValues = ({ operations }: RecordedHistory): NonNullable<Value>[] =>
  operations
    .flatMap((one) =>
      one.op === 'cas' ? [one.key, one.value, one.expected] : [one.key, one.value],
    )
    .filter((value) => value !== null);

function* listAmbiguities(
  history: RecordedHistory,
  { model, initial }: ReadingOptions,
  { status }: Verdict,
): Generator<Ambiguity> {
  const values = listValues(history);
  const texts = new Set(values.flatMap(({ kind, text }) => (kind === 'text' ? text : [])));
  if ((model ?? history.model) === undefined && texts.has(''))
    yield {
      model: 'kv',
      question:
        'whether "" means a missing value. If so, use --model kv; otherwise use --model register',
    };
  const twin = values.find(({ kind, text }) => kind !== 'text' && texts.has(text))?.text;
  if (twin !== undefined)
    yield {
      keepsKinds: true,
      question: `whether ${twin} and "${twin}" are equal. Write equal values the same way`,
    };
  if (history.hasOtherTimeOrder)
    yield {
      usesTimes: true,
      question: 'whether events are ordered by line or by :time. Sort the lines by :time',
    };
  // Many Jepsen tests use an initial value of 0 without recording it in the history.
  const mayBeginWithZero = history.format === 'jepsen' && initial === undefined;
  if (mayBeginWithZero && status === 'no' && values.some(({ text }) => text === '0'))
    yield {
      initial: { text: '0', kind: 'number' },
      question: 'whether keys start at 0. If so, use --initial 0; otherwise use --initial nil',
    };
}

export const chooseReading = (history: RecordedHistory, options: ReadingOptions): Reading => ({
  model: options.model ?? history.model ?? 'register',
  initial: options.initial ?? null,
});

/** Returns the verdict, or a question for the user if it depends on how the file is read. */
export function judgeHistory(history: RecordedHistory, options: ReadingOptions): Verdict | string {
  const reading = chooseReading(history, options);
  const verdict = checkStore(applyReading(history, reading));
  if (verdict.status === 'unknown') return verdict;
  for (const { question, ...other } of listAmbiguities(history, options, verdict))
    if (checkStore(applyReading(history, { ...reading, ...other })).status !== verdict.status)
      return question;
  return verdict;
}
