import { needsMoreRuns, type SampledPiece } from './sample-witnesses.ts';
import { listWitnessOdds, MAX_MISS_CHANCE, sumChances, type WitnessOdds } from './witness-odds.ts';

/** How many witnesses to print per program. The TSV output lists all of them. */
const SHOWN_WITNESSES = 3;

type Row = WitnessOdds & { readonly program: string; readonly scenario: string };
export type OddsVerdict = 'pass' | 'fail' | 'unfinished';

const listRows = (pieces: readonly SampledPiece[]): Row[] =>
  pieces.flatMap(({ name: program, scenario, sample, limits }) =>
    listWitnessOdds(sample, limits).map((odds) => ({ program, scenario, ...odds })),
  );

export const formatChance = (chance: number): string =>
  chance < 1e-9
    ? 'under 1 in a billion'
    : `1 in ${(1 / chance).toLocaleString('en-US', { maximumSignificantDigits: 2 })}`;

const describeRow = ({ scenario, witness, hits, runs, seeds, chance }: Row): string =>
  `    ${scenario} "${witness}": reached in ${hits} of ${runs} runs; ` +
  `all ${seeds} seeds miss it: ${formatChance(chance)}`;

/**
 * Checks a program's chance of missing a witness against the limit. Also lists its rarest witnesses
 * or, if the check fails, the witnesses most likely to be missed.
 */
export function judgeOdds(
  name: string,
  pieces: readonly SampledPiece[],
): { readonly verdict: OddsVerdict; readonly lines: readonly string[] } {
  const rows = listRows(pieces.filter((piece) => !needsMoreRuns(piece)));
  const chance = sumChances(rows);
  const isFair = chance <= MAX_MISS_CHANCE;
  const runCount = pieces.reduce((sum, { sample }) => sum + sample.runs, 0);
  if (isFair && pieces.some(needsMoreRuns))
    return { verdict: 'unfinished', lines: [`… ${name}: not finished (runs so far: ${runCount})`] };
  const worst = isFair
    ? rows
        .filter(({ hits, runs }) => hits < runs)
        .toSorted((a, b) => a.hits / a.runs - b.hits / b.runs)
    : rows.toSorted((a, b) => b.chance - a.chance);
  const title = `${isFair ? '✓' : '✗'} ${name}: ${formatChance(chance)}`;
  const lines = [title, ...worst.slice(0, SHOWN_WITNESSES).map(describeRow)];
  return { verdict: isFair ? 'pass' : 'fail', lines };
}

/** Formats every witness of every program as tab-separated values. */
export function formatWitnessTable(pieces: readonly SampledPiece[]): string {
  const columns = ['program', 'scenario', 'witness', 'hits', 'runs', 'seeds'] as const;
  const rows = listRows(pieces).map((row) => [
    ...columns.map((column) => row[column]),
    row.chance.toExponential(1),
  ]);
  return [[...columns, 'miss chance'], ...rows].map((cells) => `${cells.join('\t')}\n`).join('');
}
