/** Passes a run through every report format and view. Any exception here is a grader bug. */
import { renderList, renderTimeline, type Script, type TraceEvent } from '#harness';
import { FORMATS } from '../../../../formats/index.ts';
import { gradeReportLines } from '../../../../formats/text/grade-report.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';
import { HostMessage, type ScenarioResult } from '../../../../engine/protocol/messages.ts';
import { createReport } from '../../../../practice/saved/grade-reports.ts';
import { judgeScenario, scoreParts } from '../../../../engine/parent/score/score.ts';
import type { SuiteEntry } from '../../../../engine/parent/scenarios/suite.ts';
import type { LabKit, RunOutcome } from '../../../../kit/lab-kit.ts';
import type { Lab } from '../../../../labs/index.ts';
import type { LabView } from '../../../../viewer/lab-view.ts';
import { packDocument, unpackDocument } from '../../../../viewer/packed-document.ts';
import { describeMoment, describeRow } from '../../../../viewer/run/describe-row.ts';
import { ViewerState } from '../../../../viewer/run/viewer-state.ts';

export type LabParts = {
  readonly lab: Lab;
  readonly kit: LabKit;
  readonly view: LabView;
  readonly suite: readonly SuiteEntry[];
};

export type ShownRun = {
  readonly entry: SuiteEntry;
  readonly run: RunOutcome;
  readonly events: readonly TraceEvent[];
  readonly script: Script | undefined;
  /** The number of events before the one that has the wrong value. */
  readonly from: number;
};

/** How many events to render, starting at the corrupted value. */
const DRAWN_EVENTS = 40;
const STYLE = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });

function writeReports(
  { lab, kit, suite }: LabParts,
  { entry, run, events, script }: ShownRun,
): void {
  const seed = { number: 1, seed: '' };
  const tail = events.slice(-DRAWN_EVENTS);
  const traced = { ...seed, run, tail, eventCount: events.length, ...(script && { script }) };
  const counts = { ran: 1, passed: 0, events: run.events, virtual: 0, wall: 0, memory: 0 };
  const result: ScenarioResult = {
    scenario: entry.id,
    failures: [traced],
    witnessed: [],
    ...counts,
  };
  HostMessage.parse(JSON.parse(JSON.stringify({ type: 'result', result })));
  const rows = [judgeScenario(entry, [seed], false, { kind: 'result', result }, () => [])];
  const grade = { lab, rows, parts: scoreParts(lab, rows, suite) };
  const nothing = { typeErrors: [], fileErrors: [], fixed: [], completed: [] };
  gradeReportLines({ result: grade, isOwnCode: false, asked: 1, ...nothing }, kit, STYLE, true);
  FORMATS.json(createReport(grade));
}

function browse({ lab, view }: LabParts, { events, from }: ShownRun): void {
  const recorded = {
    name: '',
    events: events.slice(0, from + DRAWN_EVENTS),
    eventCount: 0,
    digest: '',
  };
  const packed = packDocument({
    lab: lab.id,
    scenario: '',
    title: '',
    rules: [],
    runs: [recorded],
  });
  const viewerState = new ViewerState(
    unpackDocument(JSON.parse(JSON.stringify(packed))).runs,
    view,
  );
  const { run } = viewerState;
  for (const moment of run.moments.slice(-DRAWN_EVENTS)) describeMoment(moment, view.labels);
  for (const row of run.rows.slice(-DRAWN_EVENTS))
    if ('main' in row) describeRow(run, row, view.labels);
  for (const steps of [0, -DRAWN_EVENTS / 4]) {
    viewerState.moveBy(steps);
    const chips = viewerState.cards.flatMap(({ card }) => card.lines.flatMap((line) => line.chips));
    if (chips.some(({ text }) => typeof text !== 'string')) throw new Error('a chip has no text');
  }
}

export function showEverywhere(parts: LabParts, shown: ShownRun): void {
  const drawn = shown.events.slice(shown.from, shown.from + DRAWN_EVENTS);
  renderTimeline(drawn, { width: 100, ...parts.kit.labels });
  renderList(drawn, { width: 100, ...parts.kit.labels });
  if (shown.run.verdict !== 'pass') writeReports(parts, shown);
  browse(parts, shown);
}
