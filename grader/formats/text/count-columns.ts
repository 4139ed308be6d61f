import stringWidth from 'string-width';

/** The symbols that reports use. Each takes one column. */
const SYMBOLS = /[«⋮…←→✗✓·×–—]/g;

/**
 * Measures text as a terminal shows it. A layout measures thousands of lines, and `stringWidth` is
 * far slower for any that isn't ASCII.
 */
export const countColumns = (text: string): number => stringWidth(text.replace(SYMBOLS, '.'));

/** Whether each of the text's characters takes one column, so that it can be cut by index. */
export const isNarrow = (text: string): boolean => /^[ -~]*$/.test(text.replace(SYMBOLS, ''));
