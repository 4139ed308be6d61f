/** Runs Node for Windows under Wine. Written for Debian 12 on x86-64, which ships Wine 8. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { UsageError } from '../../util/usage-error.ts';
import { openUserCache } from '../../course/install/places.mjs';
import { ROOT } from '../../course/paths.ts';

/** Wine 8 cannot start Node 24. */
const NODE = 'nodejs=22';
const DEBIAN_PACKAGES = ['wine', 'wine64', 'binutils-mingw-w64-x86-64'];
const [ASSEMBLER, LINKER] = ['x86_64-w64-mingw32-as', 'x86_64-w64-mingw32-ld'];

export type CommandResult = { readonly code: number | null; readonly out: string };

const isInstalled = (program: string): boolean => !spawnSync(program, ['--version']).error;

export class Wine {
  readonly #prefix = path.join(openUserCache(ROOT), 'wine');
  /** The Linux path of drive `C:`. */
  readonly drive = path.join(this.#prefix, 'drive_c');

  /** @throws UsageError */
  static open(): Wine {
    if (process.platform !== 'linux' || process.arch !== 'x64')
      throw new UsageError('This runs Windows programs under Wine, and needs Linux on x86-64.');
    const wine = new Wine();
    if (!['wine', LINKER].every(isInstalled)) wine.#installWine();
    if (!fs.existsSync(path.join(wine.#prefix, 'ready'))) wine.#installWindows();
    // Otherwise Wine would shut down and boot again between two commands.
    wine.#start(ROOT, ['wineserver', '--persistent=60']);
    return wine;
  }

  /** Converts a Linux path to a Windows path. */
  name(file: string): string {
    const isOnDrive = file.startsWith(`${this.drive}/`);
    return (isOnDrive ? `C:${file.slice(this.drive.length)}` : `Z:${file}`).replaceAll('/', '\\');
  }

  /** Runs a Windows program. */
  run(cwd: string, ...line: readonly string[]): CommandResult {
    return this.#start(cwd, ['wine', ...line]);
  }

  /** Kills the processes in our Wine prefix, leaving other prefixes alone. */
  close(): void {
    this.#start(ROOT, ['wineserver', '--kill']);
  }

  /**
   * Fills an npm cache so that packages can be installed offline, because Node can't connect to a
   * registry under Wine 8. To do this, it runs the Windows copy of npm with Linux's Node.
   * @throws UsageError
   */
  fetchPackages(): void {
    const project = path.join(this.#prefix, 'packages');
    const lock = fs.readFileSync(path.join(ROOT, 'package-lock.json'), 'utf8');
    const fetched = path.join(this.#prefix, 'fetched.json');
    if (fs.existsSync(fetched) && fs.readFileSync(fetched, 'utf8') === lock) return;
    for (const file of ['package.json', 'package-lock.json'])
      fs.cpSync(path.join(ROOT, file), path.join(project, file));
    const npm = path.join(this.drive, 'nodejs/node_modules/npm/bin/npm-cli.js');
    const places = [`--prefix=${project}`, `--cache=${path.join(this.drive, 'npm-cache')}`];
    const flags = ['--os=win32', '--cpu=x64', '--ignore-scripts', '--prefer-offline', '--no-audit'];
    this.#succeed(process.execPath, npm, 'ci', ...places, ...flags);
    fs.rmSync(project, { recursive: true });
    fs.writeFileSync(fetched, lock);
  }

  /** Creates a clean environment, like a new terminal's, without the variables `npm test` sets. */
  #createEnvironment(): NodeJS.ProcessEnv {
    const kept = /^(PATH|HOME|USER|npm_config_registry)$/i;
    const settings = process.env['npm_config_userconfig'];
    return {
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => kept.test(name))),
      ...(settings && { npm_config_userconfig: this.name(settings) }),
      npm_config_cache: String.raw`C:\npm-cache`,
      npm_config_offline: 'true',
      WINEPREFIX: this.#prefix,
      WINEPATH: String.raw`C:\nodejs`,
      WINEDEBUG: '-all',
      WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
      LC_ALL: 'C.UTF-8',
    };
  }

  /** Captures output in a file, because Node for Windows can't write to a Linux pipe. */
  #start(cwd: string, [program = '', ...args]: readonly string[]): CommandResult {
    fs.mkdirSync(this.#prefix, { recursive: true });
    const log = path.join(this.#prefix, 'output.txt');
    fs.rmSync(log, { force: true });
    const output = fs.openSync(log, 'a');
    const env = program.startsWith('wine') ? this.#createEnvironment() : process.env;
    const { status, error } = spawnSync(program, args, {
      cwd,
      env,
      stdio: ['ignore', output, output],
    });
    fs.closeSync(output);
    return { code: status, out: error?.message ?? fs.readFileSync(log, 'utf8') };
  }

  /** @throws UsageError */
  #succeed(...line: readonly string[]): void {
    const { code, out } = this.#start(this.#prefix, line);
    if (code !== 0) throw new UsageError(`This has failed: ${line.join(' ')}\n${out.trim()}`);
  }

  #installWine(): void {
    console.log(`Installing ${DEBIAN_PACKAGES.join(', ')} with apt-get.`);
    const apt = process.getuid?.() === 0 ? ['apt-get'] : ['sudo', 'apt-get'];
    this.#succeed(...apt, 'update');
    this.#succeed(...apt, 'install', '--yes', '--no-install-recommends', ...DEBIAN_PACKAGES);
  }

  #installWindows(): void {
    if (!isInstalled('micromamba'))
      throw new UsageError(
        'Node for Windows comes from conda-forge. Install micromamba (mamba.readthedocs.io), ' +
          'then run the command again.',
      );
    console.log(`Installing Node for Windows into ${this.#prefix}.`);
    this.#succeed('wine', 'wineboot', '--init');
    this.#succeed('wine', 'winecfg', '-v', 'win10');
    this.#addRandomSource();
    const node = path.join(this.drive, 'nodejs');
    fs.rmSync(node, { recursive: true, force: true });
    const from = ['--platform', 'win-64', '--override-channels', '--channel', 'conda-forge'];
    this.#succeed('micromamba', 'create', '--yes', '--quiet', '--prefix', node, ...from, NODE);
    fs.writeFileSync(path.join(this.#prefix, 'ready'), '');
  }

  /**
   * esbuild and the compiler need ProcessPrng, which Wine 8 lacks. This builds a stub DLL that
   * forwards it to an older function with the same arguments.
   */
  #addRandomSource(): void {
    const library = 'bcryptprimitives.dll';
    const names = `LIBRARY ${library}\nEXPORTS\nProcessPrng = advapi32.SystemFunction036\n`;
    fs.writeFileSync(path.join(this.#prefix, 'prng.def'), names);
    this.#succeed(ASSEMBLER, '-o', 'empty.o', '/dev/null');
    const target = path.join(this.drive, 'windows/system32', library);
    this.#succeed(LINKER, '--shared', '-e', '0', '-o', target, 'empty.o', 'prng.def');
  }
}
