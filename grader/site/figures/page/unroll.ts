/** The animation's duration in ms: slow enough to follow without keeping the reader waiting. */
const UNROLL_TIME = 900;

/**
 * Reveals the rest of a diagram from top to bottom.
 * @param from the fraction that is already visible, from 0 to 1
 */
export function unroll(diagram: HTMLElement, from: number): void {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return;
  const hidden = `inset(0 0 ${((1 - from) * 100).toFixed(1)}% 0)`;
  diagram
    .querySelector('.space')
    ?.animate([{ clipPath: hidden }, { clipPath: 'inset(0)' }], UNROLL_TIME);
}
