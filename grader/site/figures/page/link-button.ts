import { button, html } from '../../../viewer/page/dom.ts';

/** Creates a button that copies a URL. */
export function createLinkButton(link: string): HTMLButtonElement {
  const copy = button('Copy link', async () => {
    try {
      await navigator.clipboard.writeText(link);
      copy.textContent = 'Copied';
    } catch {
      // The clipboard API is unavailable over plain HTTP, so let the reader copy the link by hand.
      const field = html('input', { value: link, readonly: true, 'aria-label': 'Link to copy' });
      copy.replaceWith(field);
      field.select();
    }
  });
  return copy;
}
