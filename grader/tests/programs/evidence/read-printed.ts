/** Reads the code and the places out of printed text, as a student would. */
import path from 'node:path';
import type { Millis, NodeId } from '#harness';
import type { Place } from './checks/check-places.ts';
import { splitNotes } from './checks/prove-note.ts';
import type { ShownCall, ShownLine } from './checks/shown-call.ts';

/** The calls below a heading such as "Code that replied at 12 ms (n1 wakes up):". */
export type PrintedEvent = {
  readonly at: Millis;
  readonly heading: string;
  readonly calls: ShownCall[];
};

/** A row of a proof that names a line. A screen's rows have no verb, such as `saved`. */
export type PrintedRow = Place & {
  readonly at: Millis;
  readonly node: NodeId;
  readonly verb: string | undefined;
};

const HEADING = /^ {2}(?:Code [^(]* at|At) ([\d.]+) ms[, ]/;
const TITLE = /^ {4}\S.*?,\s+(\S+\.ts):(\d+)(?:\s+« (.*))?$/;
const QUOTED_LINE = /^ {3}([ ⋮]) *(\d+) {2}(.*?)(?:\s+« (.*))?$/;
const LISTED_LINE = /^ {4}([ >-]) +(\d+) {2}(.*?)(?:\s+« (.*))?$/;
const PROOF_ROW = /^ +(\d+\.\d{3}) {2}(\S+) .*?(?:(\w+) at )?(\S+\.ts):(\d+)(?: \(inside .*)?$/;
const STATES = { '>': 'ran', '-': 'skipped' } as const;

/** Joins each row that continues a line of code, a title or a proof's row to the one before it. */
function joinWrappedRows(rows: readonly string[]): string[] {
  const joined: string[] = [];
  for (const row of rows) {
    const isProofRow = /^ {2,13}\d+\.\d{3} {2}/.test(row);
    const isContinued =
      (/^ {10}/.test(row) && !isProofRow) || /^ {4}\S+\.ts:\d+( {2}«|$)/.test(row);
    const isGap = /^ +…$/.test(row);
    if (!isGap) joined.push(isContinued ? `${joined.pop()} ${row.trim()}` : row);
  }
  return joined;
}

/** Leaves out the last note if the row's end cut it. */
function readNotes(values = ''): string[] {
  const notes = splitNotes(values);
  if (!values.endsWith('…')) return notes;
  const cut = notes.findIndex((note) => /^(?:"(?:\\.|[^"\\])*"|[^"])*"[^"]*$/.test(note));
  return notes.slice(0, cut);
}

function readLine(row: string, { view, lines }: ShownCall): ShownLine | undefined {
  const [, mark, line, text = '', values] =
    (view === 'listing' ? LISTED_LINE : QUOTED_LINE).exec(row) ?? [];
  if (mark === undefined) return undefined;
  const notes = readNotes(values);
  return {
    line: Number(line),
    text,
    notes: notes.filter((note) => note !== 'next iteration'),
    state: view === 'listing' ? (STATES[mark as '>' | '-'] ?? 'plain') : 'ran',
    isNextIteration: notes.includes('next iteration') || lines.at(-1)?.isNextIteration,
    isAfterGap: mark === '⋮',
  };
}

function chooseView(heading: string): ShownCall['view'] {
  if (heading.startsWith('  At ')) return 'listing';
  return heading.includes('Code that threw') ? 'throw' : 'quote';
}

export function readPrintedEvents(rows: readonly string[]): PrintedEvent[] {
  const events: PrintedEvent[] = [];
  let event: PrintedEvent | undefined;
  for (const row of joinWrappedRows(rows)) {
    const at = HEADING.exec(row)?.[1];
    if (at !== undefined) events.push((event = { at: Number(at), heading: row, calls: [] }));
    else if (!row.startsWith('   ')) event = undefined;
    if (!event) continue;

    const call = event.calls.at(-1);
    const shownLine = call && readLine(row, call);
    const [, file, line, values] = TITLE.exec(row) ?? [];
    if (shownLine) event.calls.splice(-1, 1, { ...call, lines: [...call.lines, shownLine] });
    else if (file !== undefined) {
      const place = { file: path.basename(file), line: Number(line) };
      const view = chooseView(event.heading);
      event.calls.push({ view, ...place, parameters: readNotes(values), lines: [] });
    }
  }
  return events;
}

export const readPrintedRows = (rows: readonly string[]): PrintedRow[] =>
  joinWrappedRows(rows).flatMap((row) => {
    const [, at, node, verb, file = '', line] = PROOF_ROW.exec(row) ?? [];
    if (node === undefined) return [];
    return { at: Number(at), node, verb, file: path.basename(file), line: Number(line) };
  });
