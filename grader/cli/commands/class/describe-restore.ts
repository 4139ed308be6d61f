/** Tells the instructor what a run made of a restored backup. */
import fs from 'node:fs';
import path from 'node:path';
import { formatCount } from '../../../formats/text/format-count.ts';
import { listBackups, nameUndone } from '../../../class/term/backups.ts';
import { parseLedger } from '../../../class/ledger/ledger-file.ts';
import type { RemovedGrade } from '../../../class/ledger/ledger.ts';
import type { MissingGrades } from '../../../class/term/removed-grades.ts';
import { quote } from '../../../uploads/submission/items.ts';
import { showKey } from '../../../class/tables/cells.ts';
import { groupBy } from '../../../util/group-by.ts';
import { listLabels, showDownload } from './summary.ts';
import type { GradingSession } from '../../../class/term/grading-session.ts';

/** Says that the restore was noticed. Printed before grading. */
export function describeRestore({ restore, files }: GradingSession): string[] {
  if (!restore || restore.kind === 'similar') return [];
  if (restore.kind === 'ledger')
    return ['You restored a backup of the ledger, so the runs since that backup are undone.'];
  const name = path.basename(restore.backup);
  if (restore.kind === 'no ledger')
    return [
      `! You restored ${name}, a backup without a ledger. No run is undone, and the cells that ` +
        'differ from the latest table now count as manual grades.',
    ];
  const { isCertain, undone } = restore;
  const undoneTable = nameUndone(files.table).table;
  return [
    restore.backup === undoneTable
      ? `You restored ${name}, which reverses your last restore.`
      : `You restored ${name}, so the runs since that backup are undone.` +
        (undone ? ` To get them back, restore ${path.basename(undoneTable)}.` : ''),
    ...(isCertain
      ? []
      : [
          '  If you only typed the earlier grades into the table, set them in the decisions file ' +
            'instead, with points such as "to 68".',
        ]),
    ...(undone?.reportsPath === undefined
      ? []
      : ['  To correct the reports of the undone runs, grade their labs again.']),
  ];
}

function listBySource(grades: readonly RemovedGrade[], table: string, mark: string): string[] {
  const bySource = groupBy(grades, ({ columnKey, run }) => {
    const column = columnKey && ` in ${quote(showKey(columnKey))}`;
    if (!run) return `your edits${column}`;
    const source = run.attempt ? showDownload(table, run.downloadPath) : 'the decisions file';
    return `${source}, graded for ${run.target}${column}`;
  });
  return [...bySource].map(([source, group]) => `  ${mark} ${source}: ${listLabels(group)}`);
}

/** Lists the runs and edits to repeat, because their grades were lost in a restore. */
export function describeLostGrades({ lost, moved }: MissingGrades, table: string): string[] {
  const lostLines = [
    'The restore removed these grades. Before you import, repeat each run or edit that was right:',
    ...listBySource(lost, table, '?'),
    "  Repeat a run with its original flags. Don't type its scores, which would make them manual " +
      'grades.',
  ];
  const movedLines = [
    "The table no longer has these grades. If you didn't mean to remove them, repeat their run:",
    ...listBySource(moved, table, '!'),
  ];
  return [...(moved.length > 0 ? movedLines : []), ...(lost.length > 0 ? lostLines : [])];
}

/** Asks about a restore that can't be told from an edit, or from a different restore. */
export function askAboutRestore(session: GradingSession): string[] {
  const { restore, files } = session;
  const name = path.basename(files.table);
  // This run may have renumbered the backups.
  const findNames = (digest: string): string[] =>
    listBackups(files.table)
      .filter(({ table }) => restore?.kind !== 'table' || table !== nameUndone(files.table).table)
      .filter(
        ({ table, ledger }) => fs.existsSync(table) && parseLedger(ledger)?.tableDigest === digest,
      )
      .map(({ table }) => path.basename(table));
  if (restore?.kind === 'similar')
    return [
      '? The table resembled a backup, but its differences from the latest run were kept as your ' +
        `edits. If you meant to undo a run, don't import the table. Rename ` +
        `${findNames(restore.digest)[0]} to ${name}, and rerun the command.`,
    ];
  if (restore?.kind === 'ledger' && restore.editCount > 0)
    return [
      `? The table had ${formatCount(restore.editCount, 'difference')} from the restored ledger, ` +
        "which were kept as your edits. If you didn't make them, don't import the table. Restore " +
        "that backup's table too, and rerun the command.",
    ];
  if (restore?.kind === 'ledger' && restore.isOlder)
    return [
      '? More than one run was undone. Their ledger was overwritten, so any lost grades ' +
        "can't be listed. Before you import, repeat each of those runs that was right.",
    ];
  if (restore?.kind === 'table' && restore.sharedDigest !== undefined)
    return [
      `? ${findNames(restore.sharedDigest).join(' and ')} have the same table but different ` +
        `ledgers, and this run used the newest. To use an older one, rename it to ${name}, and ` +
        'rerun the command.',
    ];
  return [];
}
