/** Converts CRLF to LF, so that a conversion by an editor or git doesn't count as an edit. */
export const normalizeLineEnds = (text: string): string => text.replaceAll('\r\n', '\n');
