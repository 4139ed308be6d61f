import type { TraceEvent } from '#harness';
import type { LabKit } from '../../kit/lab-kit.ts';
import {
  NO_THROW,
  toProof,
  truncateText,
  type Monitor,
  type MonitorContext,
  type ReportViolation,
  type Rule,
  type Violation,
} from '../../kit/monitor.ts';
import { AbsentNodes } from './absent-nodes.ts';
import { FIRST_MONITOR, type SetChecker } from './checkers.ts';
import { markCrashFree, ProofContext } from './proof-context.ts';
import { describeThrown } from './verdict.ts';

export type JudgedRun = Omit<MonitorContext, 'report'> & {
  /** Stops the run after a violation. Later events don't count. */
  stop(): void;
  /** Called before any code of a monitor runs. */
  readonly setChecker?: SetChecker;
};

type NumberedMonitor = { readonly monitor: Monitor; readonly checker: number };

/** Feeds a run's events to a lab's monitors (rule checkers), and stops at the first violation. */
export class RunJudge {
  readonly #kit: Pick<LabKit, 'rules' | 'labels'>;
  readonly #ruleIds: readonly string[];
  readonly #run: JudgedRun;
  readonly #monitors: readonly NumberedMonitor[];
  readonly #printReaders: readonly NumberedMonitor[];
  readonly #proofContext = new ProofContext(); // Finds the events that led up to a violation.
  readonly #absentNodes = new AbsentNodes();
  #violations: Violation[] = [];

  constructor(kit: Pick<LabKit, 'rules' | 'labels'>, rules: readonly Rule[], run: JudgedRun) {
    this.#kit = kit;
    this.#ruleIds = rules.map(({ id }) => id);
    this.#run = run;
    const checked = new Set(this.#ruleIds);
    const report: ReportViolation = (...args) => this.#report(...args);
    const createContext = (checker: number): MonitorContext => ({
      report: Object.assign(report, { ignores: (rule: string) => !checked.has(rule) }),
      now: () => run.now(),
      after: (ms, check) =>
        run.after(ms, () => {
          run.setChecker?.(checker);
          return check();
        }),
      holdScenario: run.holdScenario,
      undecidedKeys: run.undecidedKeys,
      faultsInForce: run.faultsInForce,
      options: run.options,
    });
    const needed = kit.rules.monitors.filter((one) => one.rules.some((id) => checked.has(id)));
    this.#monitors = needed.map((factory) => {
      const checker = FIRST_MONITOR + kit.rules.monitors.indexOf(factory);
      run.setChecker?.(checker);
      return { monitor: factory.create(createContext(checker)), checker };
    });
    this.#printReaders = this.#monitors.filter((_, i) => needed[i]?.seesPrints);
  }

  #report(...[rule, node, text, proof]: Parameters<ReportViolation>): void {
    // An exception stops the run, so it's a violation even in a lab that doesn't declare the rule.
    const isImplicit = rule === NO_THROW && !this.#kit.rules.rules.some(({ id }) => id === rule);
    if (!this.#ruleIds.includes(rule) && !isImplicit) return;
    const at = this.#run.now();
    if (this.#violations.some((earlier) => earlier.at < at)) return;
    const isLimit = this.#kit.rules.rules.some(({ id, judgesSpeed }) => id === rule && judgesSpeed);
    const fullText = isLimit ? this.#absentNodes.addTo(truncateText(text)) : truncateText(text);
    this.#violations.push({ rule, node, at, text: fullText, proof: proof.map(toProof) });
    this.#run.stop();
  }

  observe(event: TraceEvent): void {
    this.#proofContext.observe(event);
    this.#absentNodes.observe(event);
    if (event.type === 'bug') this.#report(NO_THROW, event.node, describeThrown(event), []);
    else this.#notifyMonitors(event, 0);
  }

  /** If a monitor throws on malformed data, the rest still run: one may report the violation. */
  #notifyMonitors(event: TraceEvent, from: number): void {
    const monitors = event.type === 'say' ? this.#printReaders : this.#monitors;
    let next = from;
    try {
      while (next < monitors.length) this.#enter(monitors[next++])?.observe(event);
    } catch (error) {
      this.#notifyMonitors(event, next);
      throw error;
    }
  }

  /** Call this when the run ends, for the rules that check the whole run. */
  finish(): void {
    if (this.#violations.length === 0)
      for (const one of this.#monitors) this.#enter(one)?.finish?.();
  }

  #enter(numbered: NumberedMonitor | undefined): Monitor | undefined {
    if (numbered) this.#run.setChecker?.(numbered.checker);
    return numbered?.monitor;
  }

  /** The run's violation. If one event violated several rules, the first in the rule list wins. */
  get violation(): Violation | undefined {
    const ruleIndex = ({ rule }: Violation) => this.#ruleIds.indexOf(rule);
    const winner = this.#violations.toSorted((a, b) => ruleIndex(a) - ruleIndex(b))[0];
    if (!winner) return undefined;
    const rule = this.#kit.rules.rules.find(({ id }) => id === winner.rule);
    const violation = this.#proofContext.addContext(winner, this.#kit);
    return markCrashFree(violation, rule, this.#proofContext.crashEvents);
  }
}
