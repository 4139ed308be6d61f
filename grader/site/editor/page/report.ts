import { MAX_SHOWN_ERRORS, type SourceError } from '../../../util/source-error.ts';
import {
  listInvolvedFunctions,
  type InvolvedFunction,
} from '../../../engine/parent/explain/involved-functions.ts';
import { formatCount } from '../../../formats/text/format-count.ts';
import { HINT_TEXTS } from '../../../formats/text/hint-texts.ts';
import { rememberFold, type PanelMemory } from '../../../viewer/page/panel-memory.ts';
import type { PageEvent, PageResult } from '../grading/page-grade.ts';
import { splitReport, type ReportPiece, type ReportContext } from '../text/report-pieces.ts';
import { createWordLinker, type WordLinker } from './glossary-words.ts';
import type { Guide } from './guide.ts';
import { createSimilarHint } from './similar-hint.ts';
import type { StorageGuard } from './storage-guard.ts';
import { createFailureButtons, createOffers, repeatsNextButton } from './report-offers.ts';
import { createPiece, find, html, type Act } from './elements.ts';

/** What a report needs from the page around it. */
export type ReportPage = {
  readonly guide: Guide;
  readonly guard: StorageGuard;
  readonly place: ReportContext;
  readonly layout: PanelMemory;
  readonly act: Act;
};

/**
 * Matches the start of a report line: its indentation, plus the time and node columns of a trace
 * line or the status, points and ID columns of a scenario line.
 */
const COLUMNS_BEFORE_TEXT = /^ *(?:(?:\d+\.\d+|\S +\d+\/\d+) +\S+ +)?/;

/** Renders a report line with a hanging indent, so that wrapped text lines up. */
function createLine(pieces: readonly ReportPiece[], act: Act, linkWords: WordLinker): HTMLElement {
  const spans = pieces.map((piece) => {
    const content = piece.action ? [createPiece(piece, act)] : linkWords(piece.text);
    return html('span', { class: piece.looks.join(' ') }, ...content);
  });
  const line = html('div', {}, ...spans);
  const indent = COLUMNS_BEFORE_TEXT.exec(line.textContent)?.[0].length ?? 0;
  line.style.setProperty('--indent', `${indent}ch`);
  return line;
}

/**
 * Renders a report. If it explains a failure, its first paragraph has the rule and the question,
 * and becomes the `lead`, which the pane always makes room for.
 */
function createLines(lines: readonly ReportPiece[][], act: Act, scenario?: string): HTMLElement[] {
  const linkWords = createWordLinker();
  const rows = lines.map((pieces) => createLine(pieces, act, linkWords));
  if (scenario === undefined) return [html('div', { class: 'lines' }, ...rows)];
  const blank = lines.findIndex((pieces) => pieces.length === 0);
  const lead = rows.splice(0, blank < 0 ? rows.length : blank);
  return [
    html('div', { class: 'lines lead', 'data-scenario': scenario }, ...lead),
    html('div', { class: 'lines' }, ...rows),
  ];
}

/** Whether the report currently explains this scenario's failure. */
export const isExplained = (scenario: string): boolean =>
  [...find('report').querySelectorAll<HTMLElement>('.lead')].some(
    ({ dataset }) => dataset['scenario'] === scenario,
  );

/** Folds what a report leaves out. It's rendered when it is first opened. */
function createFold(
  { foldedLines }: PageResult,
  { place, layout, act }: ReportPage,
): HTMLElement[] {
  if (!foldedLines) return [];
  const fold = html('details', { class: 'rest' }, html('summary', {}, 'Scenarios and details'));
  const fill = (): void => fold.append(...createLines(splitReport(foldedLines, place), act));
  fold.addEventListener('toggle', fill, { once: true });
  return [rememberFold(fold, 'details', layout)];
}

/** Links to the functions that ran in the first failure, and to the run, which has their values. */
function createCodeHint(result: PageResult, act: Act): HTMLElement | undefined {
  const { grade, failed, runs, recentChange } = result;
  const { id: scenario = '', failure } =
    grade.rows.find(({ id }) => id === failed[0]?.scenario) ?? {};
  const functions = failure ? listInvolvedFunctions(failure) : [];
  if (functions.length === 0) return undefined;
  const createLink = ({ name, file, line }: InvolvedFunction): Node | string => {
    const text = name || `${file.split('/').at(-1)}:${line}`;
    return createPiece({ text, action: { kind: 'code', path: file, line } }, act);
  };
  const links = functions.map(createLink);
  const run = createPiece({ text: 'Show the run', action: { kind: 'run', scenario } }, act);
  const advice = ' and select an event. The editor marks the lines that ran, with their values.';
  return html(
    'details',
    {},
    html('summary', {}, HINT_TEXTS.code),
    html(
      'p',
      {},
      'This code ran in the failure: ',
      ...links.flatMap((one, i) => [one, i < links.length - 1 ? ', ' : '.']),
    ),
    ...(recentChange
      ? [html('p', {}, 'Recently changed code that ran: ', createLink(recentChange), '.')]
      : []),
    ...(failure?.recordings && runs[scenario] ? [html('p', {}, run, advice)] : []),
  );
}

const createFailureHints = (result: PageResult, place: ReportContext, act: Act): HTMLElement[] =>
  [createCodeHint(result, act), createSimilarHint(result, place.lab)].filter(
    (one) => one !== undefined,
  );

function createTypeError(error: SourceError, act: Act): HTMLElement {
  const { file, line, column, functionName, message, source } = error;
  const text = `${file.split('/').at(-1)}:${line}`;
  const link = createPiece({ text, action: { kind: 'code', path: file, line } }, act);
  const inside = functionName === undefined ? '' : ` (inside ${functionName})`;
  const [, word = '', after = ''] = /^([\w$#]+|.?)(.*)/.exec(source.slice(column - 1)) ?? [];
  const code = [source.slice(0, column - 1).trimStart(), html('mark', {}, word), after];
  return html(
    'div',
    { class: 'type-error' },
    link,
    `${inside}: ${message}`,
    html('div', { class: 'lines' }, ...code),
  );
}

/** Puts a likely cause of the failure right after its question. */
const addBelowLead = (section: HTMLElement): void =>
  find('report').querySelector(':scope > .lead')?.after(section);

function createFailedTests(lines: PageResult['lines'], { place, act }: ReportPage): HTMLElement {
  const rows = createLines(splitReport(lines, place), act);
  return html('div', { class: 'failed-tests lead' }, ...rows);
}

/** Adds the graded program's type errors below the report's lead, and as the first hint. */
export function showTypeErrors(errors: readonly SourceError[], { guide, act }: ReportPage): void {
  const more = errors.length > MAX_SHOWN_ERRORS ? ` (the first ${MAX_SHOWN_ERRORS} are shown)` : '';
  const title = `${formatCount(errors.length, 'type error')}, which may explain the failure${more}`;
  const list = (): HTMLElement[] =>
    errors.slice(0, MAX_SHOWN_ERRORS).map((error) => createTypeError(error, act));
  const section = html(
    'div',
    { class: 'type-errors lead', role: 'status' },
    html('b', { class: 'red' }, `${title}:`),
    ...list(),
  );
  addBelowLead(section);
  guide.addFirstHint(html('details', {}, html('summary', {}, title), ...list()));
}

/** Shows a message at the top of the report, replacing the previous one. */
export function showHeadline(look: 'good' | 'bad', ...content: readonly (Node | string)[]): void {
  const report = find('report');
  report.querySelector('.headline')?.remove();
  report.prepend(html('p', { class: `headline ${look}`, role: 'status' }, ...content));
  report.scrollTop = 0;
}

/** Replaces the previous grade's report with what the grade in progress has found so far. */
function replaceOldReport(...content: readonly Node[]): void {
  const report = find('report');
  report.replaceChildren(...content);
  report.ariaBusy = 'false';
  report.classList.remove('old');
  find('stale').hidden = true;
}

/** Reports a hang as soon as it is detected, because the full report will be slow to arrive. */
export function showHang(event: PageEvent, act: Act): void {
  const show = (text: string, place?: { readonly file: string; readonly line: number }): void => {
    const link = place && {
      text: `${place.file.split('/').at(-1)}:${place.line}`,
      action: { kind: 'code', path: place.file, line: place.line } as const,
    };
    // A busy report is waiting to be replaced. Any other belongs to this grade, or outlasts it.
    if (find('report').ariaBusy === 'true') replaceOldReport();
    showHeadline('bad', text, ...(link ? [' See ', createPiece(link, act), '.'] : []));
  };
  if (event.type === 'stalled')
    show(
      `${event.node} is taking a long time on one event. Is a loop missing an await?`,
      event.place,
    );
  if (event.type === 'verdict' && event.row.verdict === 'hung')
    show(`${event.row.id}: ${event.row.failure?.text}`, event.row.failure?.places[0]);
}

/** Returns the status bar's summary. This is normally the score, from the report's last line. */
function sumUp({ grade }: PageResult, lastLine: string): string {
  if (grade.stopped) return 'Stopped';
  if (grade.buildErrors) return 'Nothing could be run';
  if (grade.rows.every(({ unclaimed }) => unclaimed)) return 'Not claimed';
  const isUnwritten = grade.rows.every(({ verdict }) => verdict === 'not-started');
  return isUnwritten ? 'Reached a todo' : lastLine;
}

/** Renders the report for extended testing, with buttons for any failure that it found. */
export function createLookReport(result: PageResult, page: ReportPage): HTMLElement[] {
  const { guide, place, act } = page;
  const buttons = createFailureButtons(result, guide, act);
  const [first] = result.failed;
  if (first) guide.setFailureHints(first, createFailureHints(result, place, act));
  return [
    ...(buttons.length > 0 ? [html('div', { class: 'offers' }, ...buttons)] : []),
    ...createLines(splitReport(result.lines, place), act, first?.scenario),
    ...createFold(result, page),
  ];
}

/** Explains a failure on the student's own earlier labs, in a box above the report. */
export function showOwnFailure(result: PageResult, page: ReportPage): void {
  const { place, act } = page;
  const report = find('report');
  const box = html(
    'section',
    { class: 'own-failure' },
    html(
      'p',
      { role: 'status' },
      html('b', {}, 'On your own earlier labs.'),
      ' Your score is not affected.',
    ),
    ...createLines(splitReport(result.lines, place), act, result.failed[0]?.scenario),
    ...createFold(result, page),
  );
  report.querySelector('.own-failure')?.remove();
  report.prepend(box);
  report.scrollTop = 0;
}

export function showGraderError(message: string): void {
  find('report').replaceChildren(html('p', { class: 'red', role: 'alert' }, message));
}

/**
 * @param scope the name of what was graded, or '' for the whole lab
 * @returns a summary for the status bar
 */
export function showReport(result: PageResult, page: ReportPage, scope: string): string {
  const { guide, place, act } = page;
  const report = find('report');
  guide.setFailureHints(result.failed[0] ?? { step: '' }, createFailureHints(result, place, act));
  // Label a partial score with its scope, so that it isn't mistaken for the whole lab's score.
  const score = result.lines.slice(-1).map((spans) =>
    spans.map((span) => ({
      ...span,
      text: span.text.replace(`${place.lab.title}:`, scope ? `${scope}:` : '$&'),
    })),
  );
  const lines = splitReport([...result.lines.slice(0, -1), ...score], place).filter(
    (line) => !repeatsNextButton(line, result, guide),
  );
  const buttons = createOffers(result, page);
  report.replaceChildren(
    html('div', { class: 'offers' }, ...buttons),
    ...createLines(lines, act, result.failed[0]?.scenario),
    ...createFold(result, page),
  );
  if (result.testLines) addBelowLead(createFailedTests(result.testLines, page));
  report.scrollTop = 0;
  const lastLine = (lines.at(-1) ?? []).map(({ text }) => text).join('');
  return sumUp(result, lastLine);
}

/** Shows the first failure while grading continues. The final report replaces it. */
export function showExplanation(lines: PageResult['lines'], { place, act }: ReportPage): void {
  const linkWords = createWordLinker();
  const rows = splitReport(lines, place).map((pieces) => createLine(pieces, act, linkWords));
  replaceOldReport(html('div', { class: 'lines early' }, ...rows));
  showHeadline('bad', 'Still grading. The first failure so far:');
}
