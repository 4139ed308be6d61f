/** A keyboard shortcut. */
export type Command = {
  /** `KeyboardEvent.key` values. */
  readonly keys: readonly string[];
  readonly text: string;
  readonly run: () => void;
};

/** Whether the focused element, such as a text field, handles this key itself. */
const isHandledByControl = ({ target, key }: KeyboardEvent): boolean =>
  target instanceof HTMLElement &&
  target.matches(`input, select, textarea${key === 'Enter' ? ', a, button, summary' : ''}`);

/** @param within the shortcuts are active only while the focus is inside this element */
export function listenToKeys(
  commands: readonly Command[],
  within: Document | HTMLElement = document,
): void {
  (within as HTMLElement).addEventListener('keydown', (event) => {
    const isForBrowser = event.ctrlKey || event.metaKey || event.altKey;
    const isHelpOpen = document.querySelector('dialog[open]') !== null;
    if (isForBrowser || isHelpOpen || isHandledByControl(event)) return;
    const command = commands.find(({ keys }) => keys.includes(event.key));
    if (!command) return;
    event.preventDefault();
    command.run();
  });
}
