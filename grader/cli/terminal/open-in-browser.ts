import { spawn } from 'node:child_process';

type Desktop = {
  readonly platform: string;
  readonly env: Readonly<Record<string, string | undefined>>;
};

/** Returns the command that opens a file in its default app, or undefined if there's no desktop. */
export function findOpener({ platform, env }: Desktop): string | undefined {
  if (env['CI']) return undefined;
  if (platform === 'darwin') return 'open';
  if (platform === 'win32') return 'explorer';
  return env['DISPLAY'] || env['WAYLAND_DISPLAY'] ? 'xdg-open' : undefined;
}

/** Opens a file or URL in a browser. Returns whether the launcher started. */
export async function openInBrowser(file: string, desktop: Desktop = process): Promise<boolean> {
  const command = findOpener(desktop);
  if (command === undefined) return false;
  const child = spawn(command, [file], { stdio: 'ignore', detached: true });
  return new Promise((resolve) => {
    child.once('error', () => resolve(false));
    child.once('spawn', () => {
      // Let this process exit without waiting for the browser.
      child.unref();
      resolve(true);
    });
  });
}
