/**
 * Reads the metadata file that maps the numbered folders of a Gradescope export to students. We
 * need only its top two levels, and skipping the rest is much faster on a large export than using
 * `yaml`.
 */
import { UsageError } from '../../util/usage-error.ts';
import { decodeText } from '../../util/decode-text.ts';
import { describeProblem, formatLimit, quote, type Item } from '../submission/items.ts';
import { MAX_ARCHIVE_BYTES } from '../submission/limits.ts';
import { readStamp, type ParsedName, type Submitter } from './platform-names.ts';

export const isGradescopeList = ({ kind, name }: Item): boolean =>
  kind === 'file' && name === 'submission_metadata.yml';

/** Parses a single-line YAML scalar. Returns '' for anything else, such as an alias. */
function readScalar(written: string): string {
  const text = written.trim().replace(/^&\w+ /, '');
  if (/^'([^']|'')*'$/.test(text)) return text.slice(1, -1).replaceAll("''", "'");
  if (!text.startsWith('"')) return /^['!*|>[{]|^(~|null)$/.test(text) ? '' : text;
  try {
    return String(JSON.parse(text.replaceAll(/\\x(?=[\da-f]{2})/gi, String.raw`\u00`)));
  } catch {
    return '';
  }
}

type Listed = { time: string; readonly submitters: { -readonly [K in keyof Submitter]: string }[] };

/** Captures a line's indentation, the dash that starts a list item, its key and its value. */
const KEY_LINE = /(?:^|[\r\n])\uFEFF?( *)(- )?:?(\w+):([^\r\n]*)/g;

const isSubmitterField = (key: string): key is keyof Submitter =>
  key === 'name' || key === 'sid' || key === 'email';

/**
 * Parses each submission's time and submitters. Skips its results and history, which are indented
 * more deeply and can contain arbitrary text from the student.
 */
function parseList(text: string): Map<string, Listed> {
  const all = new Map<string, Listed>();
  let listed: Listed | undefined;
  /** The last key of the top two levels. */
  let section = '';
  /** The indentation of the submitters' fields, or 0 before the first one. */
  let fieldLevel = 0;
  for (const [, indent = '', dash = '', key = '', value = ''] of text.matchAll(KEY_LINE)) {
    const level = indent.length + dash.length;
    if (level === 0) {
      listed = { time: '', submitters: [] };
      all.set(key, listed);
    }
    if (level <= 2) {
      section = key;
      fieldLevel = 0;
      if (listed && level === 2 && key === 'created_at') listed.time = readScalar(value);
    } else if (listed && section === 'submitters') {
      fieldLevel ||= level;
      if (level !== fieldLevel) continue;
      if (dash) listed.submitters.push({ name: '', sid: '', email: '' });
      const submitter = listed.submitters.at(-1);
      if (submitter && isSubmitterField(key)) submitter[key] = readScalar(value);
    }
  }
  return all;
}

/**
 * Maps folder names to submitters and times, using the metadata file in `items`, if any.
 * @throws UsageError
 */
export async function readGradescopeList(items: readonly Item[]): Promise<Map<string, ParsedName>> {
  const file = items.find(isGradescopeList);
  if (!file) return new Map();
  if (file.size > MAX_ARCHIVE_BYTES)
    throw new UsageError(`${quote(file.path)} exceeds ${formatLimit(MAX_ARCHIVE_BYTES)} bytes.`);
  const bytes = await file.read().catch((error: unknown) => {
    throw new UsageError(describeProblem(error, file));
  });
  const list = parseList(decodeText(bytes, file.path).text);
  const names = [...list].flatMap(([name, { time, submitters }]) => {
    const text = submitters.map((one) => one.email || one.sid || one.name).join(' + ');
    const sender = { platform: 'Gradescope', key: text, text, submitters } as const;
    const parsed = { sender, attempt: name, upload: '', ...readStamp(time) };
    return text === '' ? [] : [[name, parsed] as const];
  });
  return new Map(names);
}
