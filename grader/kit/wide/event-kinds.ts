/** Classifies messages and saves by their shape, without knowing the protocol. */
import { isFields, type Cells, type Plain } from '#harness';

/** Fields whose string value usually identifies the message type. Other strings are payload. */
const TAGS = new Set(
  'kind type method op status phase outcome result reply error state'.split(' '),
);
const MAX_DEPTH = 3;
const MAX_FIELDS = 12;
const MAX_TAG_LENGTH = 24;

const isDigit = (char = ''): boolean => char >= '0' && char <= '9';

/** Replaces each number with `#`. A regular expression would be much slower in the sandbox. */
function maskNumbers(text: string): string {
  let masked = '';
  for (let i = 0; i < text.length; i++)
    masked += isDigit(text[i]) ? (isDigit(text[i - 1]) ? '' : '#') : text.charAt(i);
  return masked;
}

/** Appends to `found`, because this runs for every message and `flatMap` is slow. */
function addFeatures(found: string[], name: string, value: Plain | undefined, depth: number): void {
  if (typeof value === 'boolean' || value === null) found.push(`${name}=${value}`);
  else if (typeof value === 'string') {
    if (TAGS.has(name) && value.length <= MAX_TAG_LENGTH) found.push(maskNumbers(value));
  } else if (Array.isArray(value)) {
    if (value.length > 0) found.push(`${name}[]`);
  } else if (isFields(value) && depth < MAX_DEPTH) {
    const names = Object.keys(value);
    // An object with this many fields is a data table, so its keys don't identify a message type.
    if (names.length > MAX_FIELDS) return;
    for (const field of names) addFeatures(found, field, value[field] as Plain, depth + 1);
  }
}

/** Classifies a message, for example as `rpc-reply AppendEntries success=false`. */
export function kindOfMessage(message: Plain): string {
  const features: string[] = [];
  addFeatures(features, 'kind', message, 0);
  return features.join(' ');
}

/** Classifies a save by the cells (keys on disk) that it writes, for example as `log snapshot`. */
export function kindOfSave(cells: Cells): string {
  const names = Object.keys(cells).map(maskNumbers);
  return (names.length > 1 ? [...new Set(names)].toSorted() : names).join(' ');
}
