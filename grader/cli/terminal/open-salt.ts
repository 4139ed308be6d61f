import fs from 'node:fs';
import { findSaltFile, openOwnSalt } from '../../course/own-salt.ts';
import { detectStyle } from '../../formats/text/terminal-style.ts';
import { toTypedPath } from '../args/typed-path.ts';
import { createPrinter } from './printer.ts';

/**
 * Returns this copy's salt, and says where it's from. It prints at once, because a command that
 * then stops has still generated the salt.
 * @throws UsageError
 */
export function openSaltAndSaySo(): string {
  const file = findSaltFile();
  const isNew = !fs.existsSync(file);
  const salt = openOwnSalt();
  createPrinter(detectStyle())(
    isNew
      ? `Generated a new secret salt in ${toTypedPath(file)}. Other copies of the course, ` +
          "such as a TA's, have their own. To get the same seeds in both, copy that file."
      : `The seeds come from the secret salt in ${toTypedPath(file)}.`,
  );
  return salt;
}
