/**
 * Adds the attempts of earlier runs to a download, so that a late folder is not the whole class.
 */
import { listReleasedTexts } from '../../engine/loader/skeletons.ts';
import { lowerLabs } from '../../engine/programs/lower-labs.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import type { Attempt } from '../download/read-hand-ins.ts';
import { addTo } from '../people/people.ts';
import { explainAbsence } from '../submission/read-labs.ts';
import { digestOf, type Entry, type Ledger } from './ledger.ts';

export const isAbsent = ({ past }: Attempt): boolean => past?.isAbsent === true;

export const listEntries = ({ past }: Attempt): Entry[] => Object.values(past?.entries ?? {});

const listColumns = (entry: Entry | undefined): readonly string[] =>
  entry?.columns ?? Object.keys(entry?.jobs ?? {});

/** Whether it was downloaded for one of these columns. A ledger of 1.2.0 may not know. */
export const isForColumns = (attempt: Attempt, names: readonly string[]): boolean =>
  listEntries(attempt)
    .map(listColumns)
    .some((own) => own.length === 0 || own.some((name) => names.includes(name)));

/** Two attempts with the same digest get the same grade. */
export function digestProgram({ read, past }: Attempt, lab: Lab): string {
  const own = read.labs[lab.id];
  const lower = lowerLabs(lab).map(({ id }) => read.labs[id]?.files);
  return (
    past?.entries[lab.id]?.digest ??
    (own ? digestOf(JSON.stringify([own.files, own.refused, lower])) : '')
  );
}

/** In a ledger of 1.2.0, only the digest shows that an attempt had nothing but skeletons. */
function hasSkeletons({ lab, files, digest }: Entry): boolean {
  const { folder } = LABS.find(({ id }) => id === lab) ?? {};
  let programs: Record<string, string>[] = [{}];
  for (const name of files) {
    const texts = listReleasedTexts(`labs/${folder}/${name}`);
    programs = programs.flatMap((program) => texts.map((text) => ({ ...program, [name]: text })));
  }
  return programs.some((program) => digest === digestOf(JSON.stringify([program, undefined, []])));
}

export function recallAttempt(entry: Entry): Attempt {
  const { lab, digest, refused, remarks, isUntouched = hasSkeletons(entry) } = entry;
  const files = Object.fromEntries(entry.files.map((name) => [name, '…']));
  const program = refused === undefined ? { files } : { refused };
  const own = { ...program, paths: entry.attempt.paths, remarks, isUntouched };
  const read = digest
    ? { labs: { [lab]: own }, problems: [] }
    : { labs: {}, problems: [{ path: '', text: refused ?? '' }] };
  return { ...entry.attempt, read, past: { entries: { [lab]: entry }, isAbsent: true } };
}

function describeAttempt(whole: Attempt, lab: Lab, wanted: readonly Lab[]) {
  const { read, past: _, ...attempt } = whole;
  const own = read.labs[lab.id];
  const remarks = [lab, ...lowerLabs(lab)].flatMap(({ id }) => read.labs[id]?.remarks ?? []);
  const refused = own ? own.refused : explainAbsence(read, wanted);
  const files = Object.keys(own?.files ?? {});
  return { lab: lab.id, attempt, files, refused, remarks, isUntouched: own?.isUntouched };
}

export type Arrival = {
  readonly attempts: readonly Attempt[];
  readonly wanted: readonly Lab[];
  readonly columns: readonly string[];
  readonly source: string;
  /** These are all attempts of that download. */
  readonly isWhole: boolean;
};

/** Enters the attempts of a download into the ledger, and returns them with the earlier ones. */
export function recallAttempts(ledger: Ledger, arrival: Arrival): Attempt[] {
  const { attempts, wanted, source, isWhole } = arrival;
  const run = ++ledger.runs;
  const byName = new Map<string, Entry[]>();
  for (const entry of ledger.entries) addTo(byName, `${entry.lab} ${entry.attempt.name}`, entry);
  const enter = (attempt: Attempt, lab: Lab): Entry => {
    const digest = digestProgram(attempt, lab);
    const namesakes = byName.get(`${lab.id} ${attempt.name}`) ?? [];
    const known = namesakes.find(
      (one) => one.digest === digest && one.attempt.sender.key === attempt.sender.key,
    );
    for (const one of namesakes)
      if (digest && one !== known && one.source === source) one.replacedIn = source;
    const columns = [...new Set([...listColumns(known), ...arrival.columns])];
    const now = { ...describeAttempt(attempt, lab, wanted), columns, source, last: run };
    const begin = { first: run, modified: attempt.modified, replacedIn: undefined };
    // A student may go back to an earlier program. A copy of an old download shows no such thing.
    if (known) return Object.assign(known, now, known.replacedIn === source && begin);
    // Of an attempt from before the ledger, only the name is known.
    const old = digest ? namesakes.find(({ last }) => last === 0) : undefined;
    if (old) return Object.assign(old, now, begin, { digest, jobs: {} });
    const entry = { number: ++ledger.count, digest, ...now, ...begin, owners: [], jobs: {} };
    ledger.entries.push(entry);
    return entry;
  };
  const present = attempts.map((attempt): Attempt => {
    const labs = wanted.filter(({ id }) => attempt.read.labs[id]);
    const entered = (labs.length > 0 ? labs : wanted.slice(0, 1)).map((lab) => [
      lab.id,
      enter(attempt, lab),
    ]);
    return { ...attempt, past: { entries: Object.fromEntries(entered), isAbsent: false } };
  });
  const isMissing = ({ lab, last }: Entry): boolean =>
    last < run && wanted.some(({ id }) => id === lab);
  const describeFile = ({ digest, modified }: Entry): string => `${digest} ${modified}`;
  const added = new Set(ledger.entries.filter(({ first }) => first === run).map(describeFile));
  // What has left its download without a grade, or has got a student's name there, was a mistake.
  const isTakenBack = (entry: Entry): boolean =>
    isWhole &&
    isMissing(entry) &&
    entry.source === source &&
    (Object.keys(entry.jobs).length === 0 ||
      (entry.isStranger === true && added.has(describeFile(entry))));
  ledger.entries = ledger.entries.filter((entry) => !isTakenBack(entry));
  return [...present, ...ledger.entries.filter(isMissing).map(recallAttempt)];
}
