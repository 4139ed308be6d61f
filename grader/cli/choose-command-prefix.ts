/** Import this first, because some modules format commands as they load. */
import { setCommandPrefix } from '../course/format-command.ts';
import { findPackageCommand, isOutsideWorkspace } from '../course/package-command.ts';
import { ROOT } from '../course/roots.ts';

if (isOutsideWorkspace())
  setCommandPrefix(findPackageCommand(ROOT, process.cwd(), process.env['PATH'] ?? ''));
