/** Stores which panels are open. The editor supplies one, since it redraws them at each grade. */
export type PanelMemory = {
  recall(name: string): string | undefined;
  remember(name: string, value: string): void;
};

/** Creates a memory that lasts as long as the page. */
export function createPanelMemory(): PanelMemory {
  const choices = new Map<string, string>();
  return {
    recall: (name) => choices.get(name),
    remember: (name, value) => choices.set(name, value),
  };
}

/** Opens or closes a fold as the reader last left it. Until then, it keeps its default. */
export function rememberFold(
  fold: HTMLDetailsElement,
  name: string,
  memory: PanelMemory,
): HTMLDetailsElement {
  const choice = memory.recall(name);
  if (choice === 'open' || choice === 'closed') fold.open = choice === 'open';
  // Unlike `toggle`, this fires only for the reader's own choice, and before the fold changes.
  fold.firstElementChild?.addEventListener('click', () =>
    memory.remember(name, fold.open ? 'closed' : 'open'),
  );
  return fold;
}
