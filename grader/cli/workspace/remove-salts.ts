/** Keeps the salt of official grades out of a handout, if an instructor has put it in a script. */
import type { Files } from './course-files.ts';
import { formatJson } from './workspace-settings.ts';

/** Matches a flag that takes a secret, or a variable such as `SALT`, and captures its value. */
const SALT = /(?:--(?:salt|seed-key)["']?[\s=]+|salt\w*=)(\S+)/gi;
/** Matches a value that only refers to an environment variable, such as `$RANDOM`. */
const VARIABLE = /^"?(?:\$(\w+)|\$\{(\w+)\}|%(\w+)%)"?$/;

function hasSalt(script: string): boolean {
  return [...script.matchAll(SALT)].some(([, value = '']) => {
    const name = VARIABLE.exec(value)?.slice(1).join('');
    return name === undefined || script.includes(`${name}=`);
  });
}

type Manifest = { scripts?: Record<string, unknown>; config?: Record<string, unknown> };

/** Edits the course's package.json. Returns a warning for each entry that it removes. */
export function removeSalts(course: Files): string[] {
  const manifest = JSON.parse(String(course.get('package.json'))) as Manifest;
  const { scripts = {}, config = {} } = manifest;
  const saltedScripts = Object.keys(scripts).filter((name) => hasSalt(String(scripts[name])));
  // A script can read these as `$npm_package_config_salt`.
  const saltedSettings = Object.keys(config).filter((name) => /salt/i.test(name));
  for (const name of saltedScripts) delete scripts[name];
  for (const name of saltedSettings) delete config[name];
  course.set('package.json', Buffer.from(formatJson(manifest)));

  return [
    ...saltedScripts.map((name) => `the script "${name}"`),
    ...saltedSettings.map((name) => `the setting "config.${name}"`),
  ].map((entry) => `Left out: ${entry} in package.json, which contains a salt.`);
}
