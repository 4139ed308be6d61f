/**
 * Keeps the reader's place, open folds and figures across Reload and Back. The browser restores
 * only a distance from the top, which is wrong once the figures and folds above have changed size.
 */

/** A block of the page, and how far its top is below the top of the window. */
type Place = { readonly block: number; readonly top: number };

/** What `history.state` holds. Elements are identified by their order in the static HTML. */
type Visit = {
  readonly place: Place;
  readonly openFolds: readonly boolean[];
  /** The open folds of worked answers, by name, because some aren't in the static HTML. */
  readonly openAnswers: readonly string[];
  /** Each figure's `data-view`, in which it records what it shows. Keyed by `data-figure`. */
  readonly views: Readonly<Record<string, string | undefined>>;
};

/** Browsers limit how often a page may update its history. */
const SAVE_DELAY_MS = 200;

const CLOSED_FOLD = 'details:not([open])';

const findAll = <E extends HTMLElement>(selector: string): E[] => [
  ...document.querySelectorAll<E>(`main :is(${selector})`),
];
const readVisit = (): Partial<Visit> => (history.state as Visit | null) ?? {};

/** A figure is in a closed fold until it becomes interactive. */
const measureTop = (block: HTMLElement): number =>
  (block.closest(CLOSED_FOLD) ?? block).getBoundingClientRect().top;

export class PlaceKeeper {
  readonly #folds = findAll<HTMLDetailsElement>('details');
  /** An interactive figure replaces its own contents, and the setup above it. */
  readonly #blocks = findAll('h1, h2, h3, h4, p, li, pre, tr, figure').filter(
    (block) => !block.matches('figure *, .setup, .setup *'),
  );
  readonly #figures = findAll('figure.run');
  /** The answers' folds that were open on the last visit, and haven't been downloaded yet. */
  readonly #awaitedAnswers = new Set(readVisit().openAnswers);
  /** The place to hold on to while the page grows, until the reader takes over. */
  #held: Place | undefined;
  #expected = { y: 0, height: 0 };
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Call this before any figure becomes interactive. */
  start(): void {
    const { openFolds = [], views = {} } = readVisit();
    for (const [i, fold] of this.#folds.entries()) fold.open = openFolds[i] ?? fold.open;
    this.reopenAnswers(document.body);
    for (const { dataset } of this.#figures) {
      const view = views[dataset['figure'] ?? ''];
      if (view !== undefined) dataset['view'] = view;
    }

    history.scrollRestoration = 'manual';
    this.#followHistory();
    new ResizeObserver(() => this.#returnToPlace()).observe(document.body);
    addEventListener('popstate', () => this.#followHistory());
    addEventListener('scroll', () => this.#followScroll(), { passive: true });
    for (const type of ['pointerdown', 'keydown'])
      addEventListener(type, () => (this.#held = undefined));
    addEventListener('click', ({ target }) => this.#followClick(target));
    // A key may be held down, so the save waits for its release.
    for (const figure of this.#figures) figure.addEventListener('keyup', () => this.#save());
    const changes = new MutationObserver(() => this.#saveSoon());
    for (const figure of this.#figures) changes.observe(figure, { attributeFilter: ['data-view'] });
  }

  /** Opens the answers' folds that were open on the last visit. Call this as they're downloaded. */
  reopenAnswers(container: Element): void {
    for (const fold of container.querySelectorAll<HTMLDetailsElement>('[data-answer]'))
      if (this.#awaitedAnswers.delete(fold.dataset['answer'] ?? '')) fold.open = true;
  }

  /** A click may leave the page at once, or open a fold just afterward. */
  #followClick(target: EventTarget | null): void {
    const link = target instanceof Element ? target.closest('a') : null;
    // A link to the current URL keeps its history entry, whose place would undo the jump.
    if (link?.href === location.href) history.replaceState(null, '');
    else this.#save();
    this.#saveSoon();
  }

  #findPlace(): Place {
    const tops = this.#blocks.map((block) =>
      block.offsetHeight > 0 && !block.closest(CLOSED_FOLD) ? measureTop(block) : Infinity,
    );
    const block = Math.max(
      0,
      tops.findLastIndex((top) => top <= 0),
    );
    return { block, top: tops[block] ?? 0 };
  }

  #save(): void {
    const answers = findAll('[data-answer][open]').flatMap(
      ({ dataset }) => dataset['answer'] ?? [],
    );
    const visit: Visit = {
      place: this.#held ?? this.#findPlace(),
      openFolds: this.#folds.map(({ open }) => open),
      openAnswers: [...answers, ...this.#awaitedAnswers],
      views: Object.fromEntries(
        this.#figures.map(({ dataset }) => [dataset['figure'] ?? '', dataset['view']]),
      ),
    };
    // The game keeps a field of its own in the state.
    history.replaceState({ ...readVisit(), ...visit }, '');
  }

  #saveSoon(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#save(), SAVE_DELAY_MS);
  }

  #returnToPlace(): void {
    const block = this.#held && this.#blocks[this.#held.block];
    if (!this.#held || !block) return;
    scrollBy(0, measureTop(block) - this.#held.top);
    this.#expected = { y: scrollY, height: document.documentElement.scrollHeight };
  }

  #followHistory(): void {
    clearTimeout(this.#timer);
    this.#held = readVisit().place;
    // This tells a figure not to scroll to the run that the URL names.
    document.documentElement.toggleAttribute('data-restored', this.#held !== undefined);
    this.#returnToPlace();
  }

  #followScroll(): void {
    // The browser also scrolls by itself, when the page changes size.
    if (this.#held && document.documentElement.scrollHeight !== this.#expected.height)
      return this.#returnToPlace();
    if (this.#held && scrollY === this.#expected.y) return;
    this.#held = undefined;
    this.#saveSoon();
  }
}
