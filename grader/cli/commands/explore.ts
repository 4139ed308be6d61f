import { exploreScenario, type Exploration } from '../../practice/debug/explore-scenario.ts';
import { programFlags } from '../../engine/parent/submission/program-flags.ts';
import { BundleError } from '../../engine/parent/bundle/bundle-submission.ts';
import { formatCommand } from '../../course/format-command.ts';
import { studentEntry } from '../../course/paths.ts';
import { loadKit } from '../../labs/run-scenario.ts';
import { readStepRecord, type StepRecord } from '../../practice/saved/step-record.ts';
import { UsageError } from '../../util/usage-error.ts';
import type { LabKit } from '../../kit/lab-kit.ts';
import type { Lab } from '../../labs/index.ts';
import { readSingleName } from '../args/args.ts';
import {
  describeUnknownScenario,
  describeUnscored,
  findScenario,
  listScenarioIds,
} from '../args/typed-scenario.ts';
import { buildErrorLines } from '../../formats/text/source-error-lines.ts';
import { failureLines } from '../../formats/text/failure-lines.ts';
import { detectStyle, wrapText, type TerminalStyle } from '../../formats/text/terminal-style.ts';
import { suggestLikeNode } from '../args/like-node-entry.ts';
import { findTypedEntry } from '../args/typed-entry.ts';
import { requestedBase } from '../args/typed-path.ts';
import { createPrinter } from '../terminal/printer.ts';
import type { CommandLine } from '../declarations/index.ts';

const formatCount = (count: number): string => count.toLocaleString('en');

/** How many shorter scenarios to suggest when one is too long to explore. */
const MAX_SHORTER = 5;

/** Summarizes an exploration. @param flags the flags that select the program */
export function describeExploration(
  id: string,
  found: Exploration,
  flags: readonly string[] = [],
): string {
  const { doesPass, faultCount, faultsPerPlan, planCount, shorter = [], failure } = found;
  const command = formatCommand(`grade ${id}`, flags.join(' '));
  if (!doesPass) return `${id} does not pass yet, so nothing was explored. Run: ${command}`;
  if (faultCount === 0) return `${id} sends no messages, so there are no faults to inject.`;
  const ways = `This scenario has ${formatCount(faultCount)} possible faults`;
  if (faultsPerPlan === 0) {
    const some = shorter.slice(0, MAX_SHORTER).join(', ');
    return `${ways}: too many to try. ${some ? `Try instead: ${some}.` : 'Try a shorter one.'}`;
  }
  const runs = `${formatCount(planCount)} runs`;
  const how =
    faultsPerPlan === 2
      ? 'Each fault was tried alone and in pairs.'
      : 'Each fault was tried alone; the scenario is too long to try pairs.';
  if (!failure) return `All ${runs} passed. ${ways}. ${how}`;
  return `At least one of ${runs} failed. This is the smallest failing run with seed 1:`;
}

/** Warns that an injected fault, such as a crash, may need a step that isn't implemented yet. */
export function describeOpenSteps({ parts }: Lab, record: StepRecord): string[] {
  const steps = parts.filter(({ challenge }) => !challenge).flatMap((part) => part.steps);
  const [next] = steps.filter(({ id }) => !record.has(id));
  if (!next) return [];
  return [
    "If this failure involves a step you haven't implemented yet, it's expected. Your next " +
      `step is ${next.id}, ${next.title}.`,
  ];
}

function failureSection(found: Exploration, kit: LabKit, style: TerminalStyle): string[] {
  const { failure: row } = found;
  if (!row) return [];
  const step = row.steps[0] ?? '';
  return ['', ...failureLines({ row, step, otherCount: 0 }, kit, style, 'short')];
}

/** `npm run explore 3a-one-vote` reruns a short scenario with every fault and pair of faults. */
export async function exploreCommand({ words, flags }: CommandLine<'explore'>): Promise<number> {
  const id = readSingleName('explore', words, listScenarioIds());
  if (id === undefined)
    throw new UsageError(
      `Specify a scenario, for example: ${formatCommand('explore 3a-one-vote')}`,
    );
  const scenario = findScenario(id);
  if (!scenario) throw new UsageError(describeUnknownScenario(id));
  if (scenario.kind === 'unscored')
    throw new UsageError(`Only scored scenarios can be explored. ${describeUnscored(scenario)}`);
  const { lab } = scenario;
  const style = detectStyle();
  const print = createPrinter(style);
  const kit = await loadKit(lab.id);
  const typed = await findTypedEntry(lab, flags);
  const entry = typed ?? studentEntry(lab);
  const base = requestedBase(lab, flags);
  const showProgress = (text: string): void =>
    void (style.canRewriteLine && process.stdout.write(`\r\u001B[2K${text}`));
  try {
    const found = await exploreScenario(id, {
      lab,
      kit,
      entry,
      base,
      onProgress: (done, of) => showProgress(`  … ${formatCount(done)} of ${formatCount(of)} runs`),
    });
    showProgress('');
    print(...wrapText(describeExploration(id, found, programFlags(lab, typed, base)), style.width));
    print(...failureSection(found, kit, style));
    const isOwnCode = entry === studentEntry(lab);
    const open = found.failure && isOwnCode ? describeOpenSteps(lab, readStepRecord(lab.id)) : [];
    print(...open.flatMap((text) => ['', ...wrapText(text, style.width)]));
    return found.doesPass && !found.failure ? 0 : 1;
  } catch (error) {
    if (!(error instanceof BundleError)) throw error;
    print(...buildErrorLines(error.messages, error.sourceErrors, style));
    print(...(await suggestLikeNode(lab, entry)));
    return 1;
  }
}
