import { button, find, html } from './elements.ts';
import { guardButton } from './guard-button.ts';

export type Notice = {
  readonly text: string;
  /** Shows the notice as an alert. Use it for errors and possible data loss. */
  readonly isUrgent?: boolean;
  /** The label of a button that replaces code. */
  readonly guarded?: string;
  readonly buttons?: Readonly<Record<string, () => void>>;
  /** The notice can't be dismissed, and stays until `hideNotice` is called. */
  readonly isLasting?: boolean;
  readonly onDismiss?: () => void;
};

const shown = new Map<string, HTMLElement>();

export function hideNotice(topic: string): void {
  shown.get(topic)?.remove();
  shown.delete(topic);
}

/** Shows a banner above the editor, replacing any earlier one with the same `topic`. */
export function showNotice(topic: string, notice: Notice): void {
  const { text, isUrgent, buttons = {}, guarded, isLasting, onDismiss } = notice;
  // Don't recreate an unchanged notice, or screen readers would repeat it on every keystroke.
  if (isLasting && shown.get(topic)?.firstChild?.textContent === text) return;
  hideNotice(topic);
  const dismiss = (): void => {
    hideNotice(topic);
    onDismiss?.();
  };
  const element = html(
    'div',
    { class: isUrgent ? 'notice urgent' : 'notice', role: isUrgent ? 'alert' : 'status' },
    html('p', {}, text),
    ...Object.entries(isLasting ? buttons : { ...buttons, OK: dismiss }).map(([label, run]) =>
      label === guarded ? guardButton(button(label, run)) : button(label, run),
    ),
  );
  shown.set(topic, element);
  find('notices').append(element);
}
