/**
 * A lab's words for messages, calls and saves are written for data of the agreed form. Reports show
 * other data most of all, so for such data the plain words of the harness take their place.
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
      // The data does not have the form that these words are for.
    }
    return plainly(...args);
  };
}

/** The same labels, which return a text for any data, and never throw. */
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

/** The same for the names by which a script knows its messages. */
export const guardNamer = (name: NameMessage): NameMessage => guardWords(name, defaultMessageName);
