import { NO_THROW, type MonitorFactory, type ReportViolation, type Rule } from './monitor.ts';

/**
 * Makes monitors throw if they report an ID that isn't one of `rules`. Otherwise a typo would let
 * every program pass. An ID that the monitor lists is accepted, since its rule may be left out.
 * @param file where the monitors are defined
 */
export const rejectUnknownRules = (
  monitors: readonly MonitorFactory[],
  rules: readonly Rule[],
  file: string,
): MonitorFactory[] =>
  monitors.map((factory) => ({
    ...factory,
    rules: factory.rules,
    create(context) {
      const report: ReportViolation = (id, ...details) => {
        if (id !== NO_THROW && !factory.rules.includes(id) && !rules.some((rule) => rule.id === id))
          throw new Error(
            `a monitor in ${file} calls report('${id}', …), but no rule has that id. ` +
              `The monitor lists ${factory.rules.join(', ')}`,
          );
        context.report(id, ...details);
      };
      const { ignores } = context.report;
      return factory.create({ ...context, report: Object.assign(report, ignores && { ignores }) });
    },
  }));
