/** Formats the events that prove a violation. */
import type { Proof } from '#harness';
import { findLineOfEvent, type EvidenceLine } from '../../engine/parent/evidence/evidence.ts';
import { formatCount } from './format-count.ts';
import { clipLines } from './row-budget.ts';
import { appendPlace, wrapText, type TerminalStyle } from './terminal-style.ts';

/** Truncates a line to `width`, at a comma or space if possible. */
function cutAtField(line: string, width: number): string {
  if (line.length <= width) return line;
  const room = line.slice(0, width - 1);
  const end = Math.max(room.lastIndexOf(','), room.lastIndexOf(' '));
  return `${end > width / 2 ? room.slice(0, end) : room}…`;
}

/** The line limit for one proof row, which may quote arbitrarily long names and values. */
const MAX_PROOF_LINES = 3;

function proofRow(
  { at, node, text }: Proof,
  nodeWidth: number,
  width: number,
  margin = '    ',
): string[] {
  const head = `${margin}${at.toFixed(3).padStart(10)}  ${node.padEnd(nodeWidth)}  `;
  const indent = ' '.repeat(head.length);
  const lines = wrapText(text, width, indent);
  const shown = lines.slice(0, MAX_PROOF_LINES).map((line) => cutAtField(line, width));
  if (lines.length > shown.length) shown.push(`${indent}…`);
  return shown.map((line, i) => (i === 0 ? head + line.slice(head.length) : line));
}

/** Formats a proof row's location: "saved at labs/lab3-raft/raft.ts:153 (inside persist)". */
function proofPlaceLines(place: EvidenceLine, nodeWidth: number, style: TerminalStyle): string[] {
  const { verb, file, line, functionName } = place;
  const text = `${verb} at ${file}:${line} (inside ${functionName})`;
  return wrapText(text, style.width, ' '.repeat(20 + nodeWidth)).map(style.dim);
}

const measureNodes = (proof: readonly Proof[]): number =>
  Math.max(...proof.map(({ node }) => node.length));

/** Lists every event, with its source line below it. */
export function proofLines(
  proof: readonly Proof[],
  style: TerminalStyle,
  places: readonly EvidenceLine[] = [],
): string[] {
  const nodeWidth = measureNodes(proof);
  return proof.flatMap((one) => {
    const place = findLineOfEvent(places, one);
    const below = place ? proofPlaceLines(place, nodeWidth, style) : [];
    return [...proofRow(one, nodeWidth, style.width), ...below];
  });
}

/**
 * Lists the events in `maxRows`, each with its source line beside it if there is room. A list that
 * is too long loses the ends of its wrapped rows, and then the events in its middle.
 */
export function shortProofLines(
  proof: readonly Proof[],
  places: readonly EvidenceLine[],
  style: TerminalStyle,
  maxRows: number,
): string[] {
  const nodeWidth = measureNodes(proof);
  let spareRows = maxRows - proof.length;
  // The last event is the violation itself, so it has the first claim on the spare rows.
  const events = proof
    .toReversed()
    .map((event) => {
      const rows = proofRow(event, nodeWidth, style.width, '  ').filter(
        (row) => row.trim() !== '…',
      );
      const kept = clipLines(rows, 1 + Math.max(0, spareRows), style.width);
      spareRows -= kept.length - 1;
      return appendPlace(kept, findLineOfEvent(places, event), style);
    })
    .toReversed();
  if (proof.length <= maxRows) return events.flat();
  const first = maxRows > 2 ? events.slice(0, 1) : [];
  const last = events.slice(-Math.max(1, maxRows - 2));
  const omitted = formatCount(proof.length - first.length - last.length, 'more event');
  return [...first.flat(), style.dim(`${'⋮'.padStart(12)}  ${omitted}`), ...last.flat()];
}
