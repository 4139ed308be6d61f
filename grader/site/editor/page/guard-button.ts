import { html } from './elements.ts';

/**
 * Protects a button that replaces or deletes code. Someone who presses Tab and keeps typing can end
 * up on any control, so Space and Enter only explain how to press this one: with Alt+Enter. A
 * confirmation dialog wouldn't do, since more typing could confirm it. Clicks work as usual,
 * including those of a screen reader.
 */
export function guardButton<T extends HTMLElement>(button: T): T {
  const advice = html('span', { role: 'alert' }, ' To confirm, press Alt+Enter. ');
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    if (event.type === 'keyup') return;
    // Ctrl+Alt+Enter is the shortcut for grading.
    const isConfirmed = event.key === 'Enter' && event.altKey && !event.ctrlKey && !event.metaKey;
    if (!isConfirmed) return button.after(advice);
    advice.remove();
    button.click();
  };
  button.setAttribute('aria-keyshortcuts', 'Alt+Enter');
  button.addEventListener('keydown', onKey);
  button.addEventListener('keyup', onKey); // Space presses a button when it's released.
  button.addEventListener('blur', () => advice.remove());
  return button;
}
