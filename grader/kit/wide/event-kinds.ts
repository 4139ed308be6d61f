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

function listFeatures(name: string, value: Plain | undefined, depth: number): string[] {
  if (typeof value === 'boolean' || value === null) return [`${name}=${value}`];
  if (typeof value === 'string')
    return TAGS.has(name) && value.length <= MAX_TAG_LENGTH ? [maskNumbers(value)] : [];
  if (Array.isArray(value)) return value.length > 0 ? [`${name}[]`] : [];
  if (!isFields(value) || depth === MAX_DEPTH) return [];
  const names = Object.keys(value);
  // An object with this many fields is a data table, so its keys don't identify a message type.
  if (names.length > MAX_FIELDS) return [];
  return names.flatMap((field) => listFeatures(field, value[field] as Plain, depth + 1));
}

/** Classifies a message, for example as `rpc-reply AppendEntries success=false`. */
export const kindOfMessage = (message: Plain): string => listFeatures('kind', message, 0).join(' ');

/** Classifies a save by the cells (keys on disk) that it writes, for example as `log snapshot`. */
export const kindOfSave = (cells: Cells): string =>
  [...new Set(Object.keys(cells).map(maskNumbers))].toSorted().join(' ');
