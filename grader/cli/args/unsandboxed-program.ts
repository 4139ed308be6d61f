/** Keeps other people's code out of the commands that run a program without the sandbox. */
import { formatCommand } from '../../course/format-command.ts';
import { resolveDisplayPath } from '../../course/paths.ts';
import type { Lab } from '../../labs/index.ts';
import { UsageError } from '../../util/usage-error.ts';
import { findTypedEntry, isOwnProgram } from './typed-entry.ts';
import { requestedBase, resolveTypedPath, type ProgramFlags } from './typed-path.ts';

type TrustFlags = ProgramFlags & { readonly trust?: boolean };

/** @throws UsageError */
function assertTrusted(lab: Lab, typed: string, file: string, flags: TrustFlags): void {
  if (isOwnProgram(file) || flags.trust) return;
  throw new UsageError(
    `${typed} is outside labs/, and this command would run it without the sandbox, where it ` +
      'could read and change your files.\n' +
      `If it is someone else's code, use ${formatCommand(`grade ${lab.id}`)} or ` +
      `${formatCommand('replay')}, which are sandboxed. If you wrote it, add --trust.`,
  );
}

/**
 * Resolves `--entry` for a command that has no sandbox, and checks `--base` too.
 * @throws UsageError if either names a program that might be someone else's
 */
export async function findUnsandboxedEntry(
  lab: Lab,
  flags: TrustFlags,
): Promise<string | undefined> {
  const { entry } = flags;
  if (entry) assertTrusted(lab, entry, resolveTypedPath(entry), flags);
  const base = requestedBase(lab, flags);
  if (base?.endsWith('.ts')) assertTrusted(lab, base, resolveDisplayPath(base), flags);
  return findTypedEntry(lab, flags);
}
