const WRITE_ERRORS: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full; free up some space',
  EDQUOT: 'the disk is full; free up some space',
  EACCES: 'permission denied; check who owns it',
  EPERM: 'permission denied; check who owns it',
  EROFS: 'the file system is read-only',
  EEXIST: 'a file with that name is in the way; move it',
  ENOTDIR: 'a file with that name is in the way; move it',
};

/** Explains a write error and how to fix it. For known codes, the text has no local paths. */
export function describeWriteError(error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return WRITE_ERRORS[code] ?? message;
}

export const isWriteError = (error: unknown): error is NodeJS.ErrnoException =>
  Object.hasOwn(WRITE_ERRORS, (error as NodeJS.ErrnoException | undefined)?.code ?? '');
