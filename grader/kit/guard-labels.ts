/** Adds generic fallbacks to a lab's formatters, since failed runs often contain malformed data. */
import {
  defaultMessageName,
  describeMessage,
  shorten,
  type NameMessage,
  type TimelineLabels,
} from '#harness';

function withFallback<Args extends unknown[], Label extends string | undefined>(
  describe: (...args: Args) => Label,
  fallback: (...args: Args) => Label,
): (...args: Args) => Label {
  return (...args) => {
    try {
      const label = describe(...args);
      if (typeof label === 'string' ? !label.includes('[object Object]') : label === undefined)
        return label;
    } catch {
      // The data is malformed, so use the fallback.
    }
    return fallback(...args);
  };
}

/** Wraps a lab's timeline formatters so that they accept any data and never throw. */
export function guardLabels(labels: TimelineLabels): TimelineLabels {
  const { describe, describeCall, describeAnswer, describeSave, describeProbe } = labels;
  const { describeRefusal } = labels;
  return {
    ...(describeRefusal && { describeRefusal: withFallback(describeRefusal, () => undefined) }),
    ...(labels.foldsRepeats && { foldsRepeats: true }),
    ...(describe && { describe: withFallback(describe, describeMessage) }),
    ...(describeCall && {
      describeCall: withFallback(describeCall, (method, args) => `${method} ${shorten(args)}`),
    }),
    ...(describeAnswer && {
      describeAnswer: withFallback(describeAnswer, (_, value) => shorten(value)),
    }),
    ...(describeSave && { describeSave: withFallback(describeSave, (_, cells) => shorten(cells)) }),
    ...(describeProbe && {
      describeProbe: withFallback(describeProbe, (name, data) => `${name} ${shorten(data)}`),
    }),
  };
}

/** Wraps a lab's message namer so that it accepts any data and never throws. */
export const guardNamer = (name: NameMessage): NameMessage =>
  withFallback(name, defaultMessageName);
