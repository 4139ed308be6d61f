/** Tells npm's own settings from the flags on its command line, since it exports both alike. */
import fs from 'node:fs';
import path from 'node:path';

type Env = Readonly<Record<string, string | undefined>>;

function readNpmrc(file: string | undefined): string {
  try {
    return file ? fs.readFileSync(file, 'utf8') : '';
  } catch {
    return '';
  }
}

/** Whether `npm_config_NAME` has this value because of a setting, or of a flag meant for npm. */
export function isNpmSetting(env: Env, name: string, value: string): boolean {
  // node-gyp's users often set `jobs` in their shell. A typed `--jobs 4` arrives as `true`.
  if (name === 'jobs') return value !== 'true';
  if (name === 'yes' && env['npm_command'] === 'exec') return true;
  // On Windows, the names of variables have no case.
  const upperCase = `NPM_CONFIG_${name.replaceAll('-', '_').toUpperCase()}`;
  if (Object.keys(env).includes(upperCase) && env[upperCase] === value) return true;

  const project = env['npm_config_local_prefix'];
  const files = [
    project && path.join(project, '.npmrc'),
    env['npm_config_userconfig'],
    env['npm_config_globalconfig'],
  ];
  const setting = new RegExp(String.raw`^\s*${name}\s*(?:=\s*["']?([^"'\r\n;#]*)|$)`, 'gm');
  return files
    .flatMap((file) => [...readNpmrc(file).matchAll(setting)])
    .some(([, written = 'true']) => (written.trim() === 'false' ? '' : written.trim()) === value);
}
