import { HINT_TEXTS } from '../../../formats/text/hint-texts.ts';
import { watchAnswerFolds } from '../../page/answer-folds.ts';
import {
  describeSelection,
  hasScenario,
  parseCommand,
  type EditorContext,
} from '../text/commands.ts';
import { EDITOR_STEP_STYLES } from '../../page/step-styles.ts';
import { button, createPiece, find, html, type Act } from './elements.ts';
import { guardButton } from './guard-button.ts';
import { StepBar } from './step-bar.ts';
import { takeStepSections } from './step-sections.ts';
import { setStepUrl } from './step-url.ts';
import { computeLabStatus, type GradingHistory } from '../../../engine/parent/score/lab-status.ts';

type Tab = 'step' | 'lab' | 'rules' | 'run' | 'board';
/** Only some labs have a board. */
const TABS = (['step', 'lab', 'rules', 'run', 'board'] as const).filter((tab) =>
  document.getElementById(`show-${tab}`),
);

function replaceCommand(code: Element, place: EditorContext, act: Act): void {
  const piece = parseCommand(code.textContent, place);
  const { action } = piece;
  const before = code.previousSibling?.textContent ?? '';
  // If the preceding word is "run", reword to avoid "run the grading run for part B".
  const words =
    action?.kind === 'grade' && !action.selection.isOnReference && /\brun(ning)?\s+$/i.test(before)
      ? `the tests for ${describeSelection(action.selection, place.lab.id)}`
      : piece.text;
  // Capitalize at the start of a sentence, but not at the start of a table cell.
  const isFirst = before.trim() === '' ? !code.closest('td') : /[.?!]\s*$/.test(before);
  const text = isFirst ? words.replace(/^./, (letter) => letter.toUpperCase()) : words;
  code.replaceWith(createPiece({ ...piece, text }, act));
}

/** Creates a closed fold for the step's worked answer, if the site has one. */
function createAnswerOffer(step: string): Node[] {
  const template = document.querySelector<HTMLTemplateElement>(`[data-answer-for~="${step}"]`);
  return template ? [document.importNode(template.content, true)] : [];
}

/** The step that failed, and an earlier step whose work the failing scenario tests. */
type FailedSteps = { readonly step: string; readonly earlierStep?: string | undefined };

/** The side pane, which shows the current step and its hints, the lab overview, and the rules. */
export class Guide {
  step = '';
  onStep = (): void => {};
  /** Called when the student wants to continue from the answer to a step or a part. */
  onAnswer = (_id: string): void => {};
  onTab = (_tab: Tab): void => {};
  readonly #place: EditorContext;
  /** Each step's hints, detached from the DOM until the student asks for them. */
  readonly #hints = new Map<string, HTMLDetailsElement>();
  /** The text of each step's card, detached from the DOM while a different step is shown. */
  readonly #sections = new Map<string, readonly Element[]>();
  readonly #bar: StepBar;
  readonly #hint = button('Hint', () => this.showHint(), { id: 'hint' });
  /** Hints for the latest failure, which are shown before the step's general hints. */
  #failure: (FailedSteps & { readonly hints: readonly HTMLElement[] }) | undefined;
  readonly #shownHints = html('div', { class: 'hints', tabindex: -1 });

  constructor(place: EditorContext, act: Act) {
    this.#place = place;
    this.#bar = new StepBar(place.lab, (step) => this.showStep(step));
    for (const code of find('guide').querySelectorAll(':not(pre) > code'))
      if (/^npm\s+run\s/.test(code.textContent)) replaceCommand(code, place, act);
    for (const link of find('guide').querySelectorAll('a')) this.#rewriteLink(link, act);
    for (const name of find('guide').querySelectorAll('[data-part] > details > summary > b'))
      this.#hints.set(name.textContent, name.closest('details') as HTMLDetailsElement);
    for (const fold of this.#hints.values()) fold.remove();
    for (const { id, steps } of place.lab.parts) {
      const part = find('step').querySelector(`[data-part="${id}"]`);
      if (!part) continue;
      const ids = steps.map((step) => step.id);
      for (const [step, blocks] of takeStepSections(part, ids)) this.#sections.set(step, blocks);
    }
    watchAnswerFolds((body) => this.#adaptAnswer(body, act));
    for (const tab of TABS) find(`show-${tab}`).addEventListener('click', () => this.showTab(tab));
    find('steps').addEventListener('change', ({ target }) =>
      this.showStep((target as HTMLInputElement).value),
    );
  }

  get part(): string {
    return this.step.charAt(0);
  }

  showStep(step: string): void {
    this.showTab('step');
    if (step === this.step) return;
    this.step = step;
    find<HTMLInputElement>(`step-${step}`).checked = true;
    for (const section of find('step').querySelectorAll<HTMLElement>('[data-part]'))
      section.hidden = section.dataset['part'] !== this.part;
    for (const note of find('step').querySelectorAll<HTMLElement>('[data-steps]'))
      note.hidden = !note.dataset['steps']?.split(' ').includes(step);
    setStepUrl(step);
    this.#bar.show(step);
    const cells = [...find('step').querySelectorAll('[data-part] td:first-child')];
    const row = cells.find((cell) => cell.textContent === step)?.closest('tr');
    const [, task, done] = [
      ...((row?.cloneNode(true) as HTMLTableRowElement | undefined)?.cells ?? []),
    ];
    const steps = this.#place.lab.parts.flatMap((part) => part.steps);
    const { title, claims = [] } = steps.find(({ id }) => id === step) ?? {};
    const faults = html('code', {}, claims.map((fault) => `'${fault}'`).join(', '));
    // Cloned buttons lose their listeners, so replace them with text.
    for (const one of task?.querySelectorAll('button') ?? [])
      one.replaceWith(html('code', {}, one.textContent));
    for (const one of done?.querySelectorAll('button') ?? []) one.replaceWith(one.textContent);
    this.#closeHints();
    find('task').replaceChildren(
      html('h2', {}, `Step ${step}: ${title}`),
      ...(task ? [html('p', {}, ...task.childNodes)] : []),
      ...(claims.length > 0 ? [html('p', {}, html('b', {}, 'Faults to claim: '), faults)] : []),
      ...(done ? [html('p', {}, html('b', {}, 'You are done when '), ...done.childNodes)] : []),
      html('div', { id: 'requirements' }, ...(this.#sections.get(step) ?? [])),
      this.#shownHints,
      this.#hint,
      ...createAnswerOffer(step),
    );
    find('step').scrollTop = 0;
    this.onStep();
  }

  /** Shows a step and focuses its text, for a button that won't be there afterward. */
  continueTo(step: string): void {
    this.showStep(step);
    find('step').focus();
  }

  /** Opens the current step's answer at its button, for a student who has read it elsewhere. */
  openAnswer(): void {
    const fold = find('task').querySelector<HTMLDetailsElement>('[data-answer]');
    fold?.classList.add('linked');
    fold?.setAttribute('open', '');
  }

  #adaptAnswer(body: Element, act: Act): void {
    const offer = body.querySelector<HTMLElement>('[data-continue]');
    const take = button(
      'Continue from this answer',
      () => this.onAnswer(offer?.dataset['continue'] ?? ''),
      { class: 'primary' },
    );
    offer?.replaceChildren(guardButton(take));
    for (const link of body.querySelectorAll('a')) this.#rewriteLink(link, act);
    if (body.parentElement?.classList.contains('linked')) take.focus();
  }

  /** Sets the hints for the latest failure, replacing any earlier ones. */
  setFailureHints({ step, earlierStep }: FailedSteps, hints: readonly HTMLElement[]): void {
    if (step === this.step || this.#failure?.step === this.step) this.#closeHints();
    this.#failure = { step, earlierStep, hints };
  }

  /** Puts a hint before the others for the latest failure, and shows it if they are showing. */
  addFirstHint(hint: HTMLDetailsElement): void {
    if (!this.#failure) return;
    this.#failure = { ...this.#failure, hints: [hint, ...this.#failure.hints] };
    if (this.#failure.step !== this.step || !this.#shownHints.hasChildNodes()) return;
    hint.open = true;
    this.#shownHints.prepend(hint);
  }

  #closeHints(): void {
    for (const open of this.#shownHints.querySelectorAll('details')) open.open = false;
    this.#shownHints.replaceChildren();
    this.#hint.hidden = !this.#hints.has(this.step);
    this.#hint.textContent = 'Hint';
  }

  /** Reveals the next hint. Hints for the latest failure come before the step's general ones. */
  showHint(): void {
    this.showTab('step');
    const failure = this.#failure?.step === this.step ? this.#failure : undefined;
    const folds = [failure?.earlierStep ?? '', this.step].flatMap(
      (id) => this.#hints.get(id) ?? [],
    );
    const findClosed = (fold: HTMLDetailsElement) =>
      fold.open ? fold.querySelector('details:not([open])') : fold;
    const hasMore = (fold: HTMLDetailsElement): boolean => !fold.isConnected || !!findClosed(fold);
    const fold = folds.find(hasMore) ?? folds.at(-1);
    if (!fold) return;
    const next = failure?.hints.find(({ isConnected }) => !isConnected);
    const preface = html('p', {}, failure ? HINT_TEXTS.notOfFailure : HINT_TEXTS.ofSolution);
    if (next) this.#shownHints.append(next);
    else if (fold.isConnected) findClosed(fold)?.setAttribute('open', '');
    else this.#shownHints.append(...(fold === folds[0] ? [preface] : []), fold);
    next?.setAttribute('open', '');
    const isLast = !folds.some(hasMore);
    this.#hint.textContent = 'Next hint';
    if (isLast && document.activeElement === this.#hint) this.#shownHints.focus();
    this.#hint.hidden = isLast;
    // An open answer may follow the hints, so don't scroll to the end of the card.
    const end = isLast ? this.#shownHints : this.#hint;
    (next ?? end).scrollIntoView({ block: next ? 'start' : 'end' });
  }

  hasRule(rule: string): boolean {
    return this.#findRule(rule) !== undefined;
  }

  showRule(rule: string): void {
    this.showTab('rules');
    find('rules').querySelector('.chosen')?.classList.remove('chosen');
    const section = this.#findRule(rule);
    section?.classList.add('chosen');
    section?.setAttribute('tabindex', '-1');
    section?.focus({ preventScroll: true });
    section?.scrollIntoView({ block: 'center' });
  }

  /** Updates each step's and scenario's status indicator from the grading history. */
  showHistory(history: GradingHistory): void {
    const { steps } = computeLabStatus(history);
    const isFailureOld = history.outdatedFailures?.includes(this.step);
    for (const input of find('steps').querySelectorAll('input')) {
      const { state = 'incomplete' } = steps.find(({ id }) => id === input.value) ?? {};
      const { look, words } = EDITOR_STEP_STYLES[state];
      input.className = look;
      input.ariaLabel = `Step ${input.value}${words}`;
    }
    for (const code of find('step').querySelectorAll('code')) {
      if (!hasScenario(this.#place.lab, code.textContent)) continue;
      const verdict = history.verdicts?.get(code.textContent) ?? 'not-started';
      const isUnknown = verdict === 'not-started' || isFailureOld;
      code.className = verdict === 'pass' ? 'passed' : isUnknown ? '' : 'failed';
    }
  }

  #findRule(rule: string): HTMLElement | undefined {
    const sections = [...find('rules').querySelectorAll<HTMLElement>('.rule')];
    return sections.find((one) => one.querySelector('h3')?.textContent === rule);
  }

  showTab(shown: Tab): void {
    // Hiding the pane that has the focus would send a keyboard user back to the top of the page.
    if (TABS.some((tab) => tab !== shown && find(tab).contains(document.activeElement)))
      find(`show-${shown}`).focus({ preventScroll: true });
    for (const tab of TABS) {
      find(tab).hidden = tab !== shown;
      find(`show-${tab}`).ariaPressed = String(tab === shown);
    }
    if (this.step && shown !== 'board') setStepUrl(this.step);
    this.onTab(shown);
  }

  /** Makes rule links open in the Rules pane, and all other links in a new browser tab. */
  #rewriteLink(link: HTMLAnchorElement, act: Act): void {
    const href = link.getAttribute('href') ?? '';
    const rule = link.textContent;
    link.target = '_blank';
    if (href.startsWith('#')) link.href = `${this.#place.lab.id}.html${href}`;
    if (href.includes('-rules.html#') && this.hasRule(rule))
      link.replaceWith(createPiece({ text: rule, action: { kind: 'rule', rule } }, act));
  }
}
