import type { MonitorContext } from './monitor.ts';

/** Base class for a group of rules that share state. */
export class Rules<Context extends MonitorContext<never>> {
  protected readonly context: Context;
  protected readonly report: Context['report'];

  constructor(context: Context) {
    this.context = context;
    this.report = context.report;
  }
}

/** Base class for rules that also need the lab's model of the run. */
export class RulesWithFacts<Context extends MonitorContext<never>, Facts> extends Rules<Context> {
  protected readonly facts: Facts;

  constructor(context: Context, facts: Facts) {
    super(context);
    this.facts = facts;
  }
}
