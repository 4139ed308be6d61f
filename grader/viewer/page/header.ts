import type { TimelineLabels } from '#harness';
import {
  findLineOfEvent,
  findEvidenceLines,
  type EvidenceLine,
} from '../../engine/parent/evidence/evidence.ts';
import { toFileName } from '../../engine/parent/evidence/turn-listing.ts';
import { formatTime } from '../diagram/draw-texts.ts';
import { isWhole, type RunDocument } from '../run-document.ts';
import { isWakeUp } from '../run/place-states.ts';
import { findCallBars } from '../run/proof-calls.ts';
import { findViolation, type ProofMoment } from '../run/proof.ts';
import type { RunModel } from '../run/run-model.ts';
import { createCallBars } from './call-bars.ts';
import { button, html, renderCode } from './dom.ts';
import { rememberFold, type PanelMemory } from './panel-memory.ts';

const upperFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const MAX_OUTPUT_LINES = 500;

const CUT_SHORT = ' It stops where the original run failed, so some calls may still be pending.';

/** The page header: the scenario's title, the violation and its proof. */
export class Header {
  readonly element = html('header');
  readonly #shown: RunDocument;
  readonly #labels: TimelineLabels;
  readonly #panels: PanelMemory;
  readonly #onSelect: (moment: number) => void;
  #run: RunModel | undefined;

  /** @param onSelect called with an event's index when the user clicks it in the header */
  constructor(
    shown: RunDocument,
    labels: TimelineLabels,
    panels: PanelMemory,
    onSelect: (moment: number) => void,
  ) {
    this.#shown = shown;
    this.#labels = labels;
    this.#panels = panels;
    this.#onSelect = onSelect;
  }

  update(run: RunModel, runIndex: number, row: number): void {
    if (run.moments !== this.#run?.moments) this.#show(run, runIndex);
    for (const one of this.element.querySelectorAll<HTMLElement>('[data-moment]'))
      one.ariaCurrent = String(run.rowOf[Number(one.dataset['moment'])] === row);
  }

  #show(run: RunModel, runIndex: number): void {
    this.#run = run;
    const { title, scenario, rules } = this.#shown;
    const violation = findViolation(run.moments);
    const rule = rules.find(({ id }) => id === violation?.rule);
    const isCrashFree = violation && 'isCrashFree' in violation;
    const advice = (isCrashFree ? rule?.withoutCrash : undefined) ?? rule;
    // As in a report, a question that ends the violation's text replaces the rule's.
    const question = violation?.text.endsWith('?') ? undefined : advice?.question;
    const verdict = violation
      ? [html('strong', {}, `${violation.rule} broken by ${violation.node}: `), violation.text]
      : [this.#describePass(runIndex)];
    const recording = this.#shown.runs[runIndex]?.recording;
    const places = recording ? findEvidenceLines(recording, run.proof) : [];
    const bars = findCallBars(run, this.#labels);
    const drawn = new Set(bars.flatMap(({ begin, end }) => [begin, end]));
    const others = run.proof.filter(({ moment }) => !drawn.has(moment));
    this.element.classList.toggle('broken', violation !== undefined);
    this.element.replaceChildren(
      html('p', { class: 'scenario' }, scenario),
      html('h1', {}, ...renderCode(upperFirst(title))),
      html('p', { class: 'verdict' }, ...verdict),
      ...(question ? [html('p', { class: 'question' }, ...renderCode(question))] : []),
      ...this.#describeCut(runIndex),
      ...(bars.length > 0 ? [createCallBars(run, bars, this.#onSelect)] : []),
      html('div', { class: 'proofs' }, ...others.map((one) => this.#createProof(one, places))),
      ...this.#listOutput(run),
    );
  }

  /** Lists the program's printed output. Clicking a line selects its event. */
  #listOutput({ moments }: RunModel): HTMLElement[] {
    const said = moments.flatMap(({ event }, i) =>
      event.type === 'say' && !isWakeUp(event) ? { ...event, i } : [],
    );
    if (said.length === 0) return [];
    const lines = said.slice(-MAX_OUTPUT_LINES).map(({ at, node, text, details, i }) => {
      const more = details === undefined ? '' : ` ${JSON.stringify(details)}`;
      return button(`${formatTime(at)} ${node}: ${text}${more}`, () => this.#onSelect(i));
    });
    const total = said.length + (said[0]?.omittedCount ?? 0);
    const count = lines.length < total ? `the last ${lines.length} of ${total}` : total;
    const title = html('summary', {}, `console.log (${count})`);
    const open = !findViolation(moments);
    const fold = html('details', { class: 'output', open }, title, html('div', {}, ...lines));
    return [rememberFold(fold, 'prints', this.#panels)];
  }

  /**
   * Whether this is a comparison run that ends no later than the failing run. If so, it may have
   * been stopped while calls were still pending.
   */
  #isCutShort(runIndex: number): boolean {
    const [failed] = this.#shown.runs;
    const run = this.#shown.runs[runIndex];
    const [end, last] = [failed, run].map((one) => one?.events.at(-1)?.at ?? 0);
    return run?.isComparison === true && (last ?? 0) <= (end ?? 0);
  }

  #describePass(runIndex: number): string {
    if (this.#shown.runs[runIndex]?.isStopped)
      return 'No rule was broken before --to stopped this run.';
    return `This run breaks no rule.${this.#isCutShort(runIndex) ? CUT_SHORT : ''}`;
  }

  #describeCut(runIndex: number): HTMLElement[] {
    const run = this.#shown.runs[runIndex];
    if (!run || isWhole(run)) return [];
    const [shown, all] = [run.events.length, run.eventCount].map((n) => n.toLocaleString('en'));
    const count = run.isExcerpt ? 'some of this run’s' : `${shown} of this run’s ${all}`;
    const text = `Only ${count} events are shown, so a gap may hide others.`;
    return [html('p', { class: 'cut' }, text)];
  }

  #createProof(row: ProofMoment, places: readonly EvidenceLine[]): HTMLElement {
    const { at, text, node, moment } = row;
    const place = findLineOfEvent(places, row);
    const attributes = { class: 'proof', title: text };
    const one =
      moment < 0
        ? html('div', attributes)
        : button('', () => this.#onSelect(moment), { ...attributes, 'data-moment': moment });
    one.append(html('b', {}, formatTime(at)), ` ${node}`, html('span', {}, `: ${text}`));
    if (place)
      one.append(' ', html('span', { class: 'place' }, `${toFileName(place.file)}:${place.line}`));
    return one;
  }
}
