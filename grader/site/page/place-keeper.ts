/**
 * Keeps the reader's place, open folds and figures across Reload and Back. The browser restores
 * only a distance from the top, which is wrong once the figures and folds above have changed size.
 */

/** The name of a block, and how far its top is below the top of the window. */
type Place = { readonly block: string; readonly top: number };

/** What `history.state` holds. */
type Visit = {
  /** The block at the top of the window, and then its heading, in case the block disappears. */
  readonly places: readonly Place[];
  readonly openFolds: Readonly<Record<string, boolean>>;
  /** The open folds of worked answers, by name, because some aren't in the static HTML. */
  readonly openAnswers: readonly string[];
  /** Each figure's `data-view`, in which it records what it shows. Keyed by `data-figure`. */
  readonly views: Readonly<Record<string, string | undefined>>;
};

/** Browsers limit how often a page may update its history. */
const SAVE_DELAY_MS = 200;

const CLOSED_FOLD = 'details:not([open])';
const HEADING = 'h1, h2, h3, h4';

/** How many characters of an element's text go into its name. */
const NAME_LENGTH = 60;

const findAll = <E extends HTMLElement>(selector: string): E[] => [
  ...document.querySelectorAll<E>(`main :is(${selector})`),
];
const readVisit = (): Partial<Visit> => (history.state as Visit | null) ?? {};

/**
 * Names elements by their heading and the start of their text in the static HTML. Their positions
 * wouldn't do, since a served page reloads when a grade or an edit adds or removes elements.
 */
function nameElements<E extends HTMLElement>(selector: string): Map<string, E> {
  const named = new Map<string, E>();
  const counts = new Map<string, number>();
  let heading = '';
  for (const element of findAll<E>(`${HEADING}, ${selector}`)) {
    if (element.matches(HEADING)) heading = element.id;
    if (!element.matches(selector)) continue;
    const text = `${heading} ${element.textContent.trim().slice(0, NAME_LENGTH)}`;
    const count = counts.get(text) ?? 0;
    counts.set(text, count + 1);
    named.set(`${count} ${text}`, element);
  }
  return named;
}

/** Returns the element that takes up a block's space. A figure is folded until it's interactive. */
const findBox = (block: HTMLElement): HTMLElement => block.closest(CLOSED_FOLD) ?? block;

const measureTop = (block: HTMLElement): number => findBox(block).getBoundingClientRect().top;

export class PlaceKeeper {
  readonly #folds = nameElements<HTMLDetailsElement>('details');
  /** An interactive figure replaces its own contents, and the setup above it. */
  readonly #blocks = nameElements(
    `:is(${HEADING}, p, li, pre, tr, figure):not(figure *, .setup, .setup *)`,
  );
  readonly #figures = findAll('figure.run');
  /** The answers' folds that were open on the last visit, and haven't been downloaded yet. */
  readonly #awaitedAnswers = new Set(readVisit().openAnswers);
  /** The place to hold on to while the page grows, until the reader takes over. */
  #held: readonly Place[] | undefined;
  #expected = { y: 0, height: 0 };
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Call this before any figure becomes interactive. */
  start(): void {
    const { openFolds = {}, views = {} } = readVisit();
    for (const [name, fold] of this.#folds) fold.open = openFolds[name] ?? fold.open;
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

  #findPlaces(): Place[] {
    const shown = [...this.#blocks].filter(
      ([, block]) => block.offsetHeight > 0 && !block.closest(CLOSED_FOLD),
    );
    const above = shown.filter(([, block], i) => i === 0 || measureTop(block) <= 0);
    const chosen = [above.at(-1), above.findLast(([, block]) => block.matches(HEADING))];
    return chosen
      .filter((entry) => entry !== undefined)
      .map(([name, block]) => ({ block: name, top: measureTop(block) }));
  }

  #save(): void {
    const answers = findAll('[data-answer][open]').flatMap(
      ({ dataset }) => dataset['answer'] ?? [],
    );
    const visit: Visit = {
      places: this.#held ?? this.#findPlaces(),
      openFolds: Object.fromEntries([...this.#folds].map(([name, { open }]) => [name, open])),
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
    for (const { block: name, top } of this.#held ?? []) {
      const block = this.#blocks.get(name);
      if (!block || findBox(block).offsetHeight === 0) continue;
      scrollBy(0, measureTop(block) - top);
      this.#expected = { y: scrollY, height: document.documentElement.scrollHeight };
      return;
    }
  }

  #followHistory(): void {
    clearTimeout(this.#timer);
    this.#held = readVisit().places;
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
