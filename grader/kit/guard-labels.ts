/**
 * Wraps a lab's formatter so that it falls back to a generic formatter on malformed data, which is
 * common in failure reports.
 */
import {
  defaultMessageName,
  describeMessage,
  shorten,
  type NameMessage,
  type TimelineLabels,
} from '#harness';

function guardWords<Args extends unknown[], Words extends string | undefined>(
  describe: (...args: Args) => Words,
  plainly: (...args: Args) => Words,
): (...args: Args) => Words {
  return (...args) => {
    try {
      const words = describe(...args);
      if (typeof words === 'string' ? !words.includes('[object Object]') : words === undefined)
        return words;
    } catch {
      // The data is malformed, so use the fallback.
    }
    return plainly(...args);
  };
}

/** Wraps a lab's timeline formatters so that they accept any data and never throw. */
export function guardLabels(labels: TimelineLabels): TimelineLabels {
  const { describe, describeCall, describeAnswer, describeSave, describeProbe } = labels;
  const { describeRefusal } = labels;
  return {
    ...(describeRefusal && { describeRefusal: guardWords(describeRefusal, () => undefined) }),
    ...(labels.foldsRepeats && { foldsRepeats: true }),
    ...(describe && { describe: guardWords(describe, describeMessage) }),
    ...(describeCall && {
      describeCall: guardWords(describeCall, (method, args) => `${method} ${shorten(args)}`),
    }),
    ...(describeAnswer && {
      describeAnswer: guardWords(describeAnswer, (_, value) => shorten(value)),
    }),
    ...(describeSave && { describeSave: guardWords(describeSave, (_, cells) => shorten(cells)) }),
    ...(describeProbe && {
      describeProbe: guardWords(describeProbe, (name, data) => `${name} ${shorten(data)}`),
    }),
  };
}

/** Wraps a lab's message namer so that it accepts any data and never throws. */
export const guardNamer = (name: NameMessage): NameMessage => guardWords(name, defaultMessageName);
