import { vi } from 'vitest';

/** Runs a command in this process, and returns its exit code and the lines that it printed. */
export async function captureOutput(
  command: () => Promise<number>,
  streams: readonly ('log' | 'error')[] = ['log'],
): Promise<{ code: number; lines: string[] }> {
  const lines: string[] = [];
  const spies = streams.map((name) =>
    vi.spyOn(console, name).mockImplementation((line) => void lines.push(String(line))),
  );
  try {
    return { code: await command(), lines };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
