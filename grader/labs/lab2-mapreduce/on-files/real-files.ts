/** Implements the workers' shared file system with local files. */
import fs from 'node:fs/promises';
import path from 'node:path';
import type { RealLifeHandle } from '#harness';
import type { FileName, Files } from '../../../../labs/lab2-mapreduce/types.ts';
import { readPiece, type InputPiece } from './input-pieces.ts';

/** Accepts only portable file names that can't escape the output folder. */
const isPlainName = (name: FileName): boolean => /^\w[\w.-]{0,100}$/.test(name);

function resolveOutput(folder: string, name: FileName): string {
  if (!isPlainName(name)) throw new Error(`${JSON.stringify(name)} is not a valid file name`);
  return path.join(folder, name);
}

/** Prints an I/O error and exits. A full disk shouldn't be reported as a bug in the program. */
function endForDisk(error: unknown): never {
  const { code, message } = error as NodeJS.ErrnoException;
  console.error(code === 'ENOSPC' ? 'The disk is full: free some space, and try again.' : message);
  process.exit(1);
}

async function writeDurably(file: string, text: string): Promise<void> {
  const handle = await fs.open(file, 'w');
  try {
    await handle.writeFile(text);
    await handle.datasync();
  } finally {
    await handle.close();
  }
}

export function createRealFiles(
  life: RealLifeHandle,
  pieces: readonly InputPiece[],
  folder: string,
): Files {
  const byName = new Map(pieces.map((piece) => [piece.name, piece]));
  /** File changes are visible to other nodes, so they wait until earlier saves are durable. */
  const change = <T>(act: () => Promise<T>): Promise<T> =>
    new Promise((resolve) => {
      life.effect(() => void act().then(resolve, endForDisk));
    });
  return Object.freeze({
    async read(name: FileName): Promise<string> {
      const piece = byName.get(name);
      if (!piece) throw new Error(`there is no input file ${name}`);
      return readPiece(piece);
    },
    write(name: FileName, text: string): Promise<void> {
      const file = resolveOutput(folder, name);
      return change(() => writeDurably(file, text));
    },
    rename(from: FileName, to: FileName): Promise<boolean> {
      const [before, after] = [resolveOutput(folder, from), resolveOutput(folder, to)];
      return change(async () => {
        try {
          await fs.rename(before, after);
          return true;
        } catch (error) {
          if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
          throw error;
        }
      });
    },
  });
}
