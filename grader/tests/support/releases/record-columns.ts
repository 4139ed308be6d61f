/** Records a class table whose ledger has the state of a renamed and shared column, and reviews. */
import fs from 'node:fs';
import path from 'node:path';
import { editFile } from '../../../tools/edit-source.ts';
import { CLASS_WITH_COLUMNS, typeCommand } from './recording.ts';

/** Bob has an automatic zero. */
const GRADEBOOK = `Student,ID,SIS Login ID,Remote (101),Spare (102)
"Lovelace, Ada",1,ada,,
"Day, Bob",2,bob,0,
"Young, Cy",3,cy,,
`;

/**
 * Grades part A, edits Ada's score, imports Cy's, and renames the column. Then grades part B into
 * the same column by mistake. Bob's zero and a decision without effect have each been reported.
 * @param root a clone with a solved Lab 1 in `released/submissions/ada`
 */
export async function recordColumns(root: string): Promise<void> {
  const locate = (file: string): string => path.join(root, 'released', file);
  const gradebook = locate('columns-roster.csv');
  for (const name of ['ada', 'bob', 'cy'])
    fs.cpSync(locate('submissions/ada'), locate(`solved/${name}`), { recursive: true });
  fs.writeFileSync(gradebook, GRADEBOOK);
  fs.writeFileSync(
    locate('columns.decisions.csv'),
    'submission,students,note,lab,due,points\nzed,-,not in this class,,,\n',
  );
  await typeCommand(root, `${CLASS_WITH_COLUMNS} lab1a --column Remote`);
  editFile(locate('columns.csv'), 'ada,25', 'ada,13');
  editFile(gradebook, 'cy,,', 'cy,25,');
  editFile(gradebook, 'Remote (101)', 'RPC (101)');
  await typeCommand(root, `${CLASS_WITH_COLUMNS} lab1a`);
  await typeCommand(root, `${CLASS_WITH_COLUMNS} lab1b --column RPC`);
}
