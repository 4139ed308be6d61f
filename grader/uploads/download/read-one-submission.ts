/** Reads a single submission from a class's download, exactly as `npm run class` does. */
import path from 'node:path';
import type { Lab } from '../../labs/index.ts';
import { quote, RefusedError } from '../submission/items.ts';
import type { SubmittedLabs } from '../submission/read-labs.ts';
import { parsePlainName } from './platform-names.ts';
import { readDownload } from './read-download.ts';

/** @param inner a submission's name, or its path in the download as shown in `.files.csv` */
export async function readOneSubmission(
  lab: Lab,
  download: string,
  inner: string,
): Promise<SubmittedLabs | RefusedError> {
  const { text } = parsePlainName(path.posix.basename(inner), false).sender;
  const findRow = (name: string): number | undefined => (name === text ? 0 : undefined);
  const { attempts } = await readDownload(download, { labsToGrade: [lab], findRow });
  const found =
    attempts.find(({ paths }) => paths.some((one) => `${inner}/`.startsWith(`${one}/`))) ??
    attempts.find(({ name }) => name === inner);
  const example = quote(attempts[0]?.paths[0] ?? '');
  return (
    found?.parsed ??
    new RefusedError(`${quote(inner)} isn't in the download, which has names such as ${example}.`)
  );
}
