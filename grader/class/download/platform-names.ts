/** What each platform writes into the names of the files and folders in its download. */
import { stripArchiveExtension } from '../submission/archives.ts';
import { parseMoment, toInstant, type Moment } from './parse-time.ts';

export type Platform = 'Canvas' | 'Moodle' | 'Blackboard' | 'Brightspace' | 'Gradescope';

/** A student, as Gradescope lists them beside a submission. */
export type Submitter = { readonly name: string; readonly sid: string; readonly email: string };

/** What a name says about the student. Without a platform, somebody has chosen the name. */
export type Sender = {
  readonly platform?: Platform;
  /** The part of the name that is the same in all attempts of this student. */
  readonly key: string;
  /** The student's name, or a text that has their login in it. */
  readonly text: string;
  /** The platform's number for the student. */
  readonly number?: string;
  /** The student's name in Blackboard's receipt. */
  readonly fullName?: string;
  readonly submitters?: readonly Submitter[];
};

export type ParsedName = {
  readonly sender: Sender;
  /** The part of the name that all files of one attempt share. */
  readonly attempt: string;
  /** The name under which the student uploaded the file; empty for a folder. */
  readonly upload: string;
  /** When it was handed in. */
  readonly moment?: Moment | undefined;
  /** A later upload has a higher number. */
  readonly order?: number | undefined;
  readonly isLate?: boolean;
  /** The platform has written this file, not the student. */
  readonly isReceipt?: boolean;
};

export function readStamp(text: string): Pick<ParsedName, 'moment' | 'order'> {
  const moment = parseMoment(text);
  return { moment, order: moment && toInstant(moment) };
}

const CANVAS =
  /^(?:(.*?)_)??(?:(LATE|late)_)?(anon_[^_]+|[1-9]\d*)_(?:([1-9]\d*)_(.+)|((?:text|link)\.html))$/s;

/** `lovelaceada_LATE_4101_90211_lab1.zip`: name, user, number of the file. */
function parseCanvas(name: string): ParsedName | undefined {
  const [, text = '', late, number, file, upload, page] = CANVAS.exec(name) ?? [];
  // `lab_1_2_ada.zip` is a name that a student has chosen.
  const isChosen = /\s|^(lab|hw|assignment|project)\d*$/i.test(text) || Number(file) < 100;
  if (number === undefined || isChosen) return undefined;
  const key = text ? `${text}_${number}` : number;
  const sender = { platform: 'Canvas', key, text, number } as const;
  const order = Number(file ?? 0);
  return { sender, attempt: key, upload: upload ?? page ?? '', order, isLate: late !== undefined };
}

const MOODLE = /^((.*?)(?:_(\d+))?)_assignsubmission_[a-z]+(?:_(.*))?$/s;

/** `Ada Lovelace_5201_assignsubmission_file`, as a folder, or before the name of each file. */
function parseMoodle(name: string): ParsedName | undefined {
  const [, key, text = '', number] = MOODLE.exec(stripArchiveExtension(name)) ?? [];
  if (key === undefined) return undefined;
  const sender = { platform: 'Moodle', key, text, ...(number && { number }) } as const;
  const upload = MOODLE.exec(name)?.[4] ?? '';
  return { sender, attempt: key, upload: stripArchiveExtension(upload) === '' ? '' : upload };
}

/** The word before the time is `attempt` in the language of the course. */
const BLACKBOARD = /^(([^_]*_(.+?))_[\p{L}\p{M} ]+_(\d{4}(?:-\d\d){5}))(?:_(.+)|(\.txt)|\.zip)?$/su;

/** `Lab 1_ada_attempt_2026-03-04-10-12-33_lab1.zip`. Title and login may have underscores too. */
function parseBlackboard(name: string): ParsedName | undefined {
  const [, attempt, key = '', text = '', stamp = '', upload = '', txt] =
    BLACKBOARD.exec(name) ?? [];
  if (attempt === undefined) return undefined;
  const sender = { platform: 'Blackboard', key, text } as const;
  return { sender, attempt, upload, ...readStamp(stamp), isReceipt: txt !== undefined };
}

const BRIGHTSPACE =
  /^(((\d+)-\d+ - (.+?)) ?- ((?:(?!- ).)*?\b20\d\d\b(?:(?! - ).)*?))(?: - (.+)|\.zip)?$/s;

/** `51001-7310 - Ada Lovelace - Mar 4, 2026 1012 AM`, as a folder, or before the name of a file. */
function parseBrightspace(name: string): ParsedName | undefined {
  const [, attempt, key = '', number = '', text = '', stamp = '', upload = ''] =
    BRIGHTSPACE.exec(name) ?? [];
  if (attempt === undefined) return undefined;
  const sender = { platform: 'Brightspace', key, text, number } as const;
  return { sender, attempt, upload, ...readStamp(stamp) };
}

/** The whole download of Blackboard has a name like that of an attempt. */
const BLACKBOARD_DOWNLOAD = /^gradebook_.*_\d{4}(-\d\d){5}(\.zip)?$/s;

/** No file system has longer names, and the patterns would take long for them. */
const MAX_NAME_LENGTH = 500;

/** Reads a name that a platform has made. A student's own name for a file is always at its end. */
export function parsePlatformName(name: string): ParsedName | undefined {
  if (name.length > MAX_NAME_LENGTH || BLACKBOARD_DOWNLOAD.test(name)) return undefined;
  const readings = [parseMoodle, parseBlackboard, parseBrightspace].flatMap((p) => p(name) ?? []);
  const [first] = readings.toSorted((a, b) => a.attempt.length - b.attempt.length);
  // The pattern of Canvas fits many names. A long number of a file shows that it is meant.
  const canvas = parseCanvas(name);
  const isCanvas = /^[^_ ]*_(LATE_)?\d+_\d{4,}_(?!assignsubmission_)/.test(name);
  return isCanvas ? (canvas ?? first) : (first ?? canvas);
}

/** Reads a name that somebody has chosen: `ada`, `ada_lab3.zip`, or `ada_client.ts`. */
export function parsePlainName(name: string, isFile: boolean): ParsedName {
  const [, owner, upload = ''] = (isFile && /^(.+)_([^_]+\.(?:ts|[cm]?js))$/s.exec(name)) || [];
  const stem = stripArchiveExtension(name);
  const text = owner ?? (isFile && stem === name ? name.replace(/(?<=.)\.\w{1,5}$/, '') : stem);
  // A folder and a zip of one name are two attempts.
  return { sender: { key: text, text }, attempt: owner === undefined ? `/${name}` : owner, upload };
}
