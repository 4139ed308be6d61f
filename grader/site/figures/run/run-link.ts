/** Encodes a modified run as a URL fragment, such as `#run=lab1+hasty&lose=c1+bank+0`. */
import { NO_CHANGES, type RunChange, type RunChanges } from './run-changes.ts';

export type LinkedRun = {
  readonly lab: string;
  readonly story: string;
  readonly changes: RunChanges;
};

const MESSAGE = ['from', 'to', 'number'];

/** Each change's fields, in the order they appear in a URL. `?` marks an optional field. */
const FIELDS: Readonly<Record<RunChange['do'], readonly string[]>> = {
  lose: [...MESSAGE, 'at?'],
  pass: MESSAGE,
  delay: [...MESSAGE, 'by'],
  hold: [...MESSAGE, 'at?'],
  copy: [...MESSAGE, 'at?'],
  release: [...MESSAGE, 'at'],
  crash: ['node', 'at', 'for?'],
  pause: ['node', 'at', 'for'],
  restart: ['node', 'at'],
  timeout: ['node', 'at'],
  cut: ['group', 'rest', 'at', 'for?'],
  heal: ['group', 'rest', 'at'],
  call: ['node', 'method', 'at'],
};
const NAMES = ['from', 'to', 'node', 'group', 'rest', 'method'];

const isChangeName = (name: string): name is RunChange['do'] => Object.hasOwn(FIELDS, name);

/** Encodes a change as a URL parameter's name and value. */
export function formatChange(change: RunChange): [name: string, text: string] {
  const fields = FIELDS[change.do].map((field) => field.replace('?', '') as keyof RunChange);
  return [change.do, fields.flatMap((field) => change[field] ?? []).join(' ')];
}

export function formatLink({ lab, story, changes }: LinkedRun): string {
  const { seed, longer, list } = changes;
  const words = new URLSearchParams({ run: `${lab} ${story}` });
  if (seed !== undefined) words.set('seed', seed);
  if (longer > 0) words.set('longer', String(longer));
  for (const change of list) words.append(...formatChange(change));
  return `#${words}`;
}

export const readNumber = (text: string | undefined): number | undefined => {
  const value = text === undefined || text === '' ? Number.NaN : Number(text);
  return Number.isFinite(value) && value >= 0 ? value : undefined;
};

/** Parses a change from an untrusted URL parameter. Returns undefined if it is invalid. */
export function parseChange(name: string, text: string): RunChange | undefined {
  if (!isChangeName(name)) return undefined;
  const values = text.split(' ');
  const given = FIELDS[name].filter((field, i) => i < values.length || !field.endsWith('?'));
  const fields = given.map((field, i) => {
    const value = NAMES.includes(field) ? values[i] || undefined : readNumber(values[i]);
    return [field.replace('?', ''), value] as const;
  });
  if (fields.some(([, value]) => value === undefined)) return undefined;
  return { do: name, ...Object.fromEntries(fields) } as unknown as RunChange;
}

/** Parses a fragment, including its `#`. Returns undefined if it isn't a link to a run. */
export function parseLink(fragment: string): LinkedRun | undefined {
  const words = new URLSearchParams(fragment.slice(1));
  const [lab = '', story = ''] = words.get('run')?.split(' ') ?? [];
  if (lab === '' || story === '') return undefined;
  const seed = words.get('seed');
  const list = [...words].flatMap(([name, text]) => parseChange(name, text) ?? []);
  const longer = readNumber(words.get('longer') ?? undefined) ?? NO_CHANGES.longer;
  return { lab, story, changes: { ...(seed !== null && { seed }), longer, list } };
}
