/**
 * Runs the grader in an otherwise empty browser page. We don't attach a debugger, because it would
 * pause at every promise rejection, and therefore at every event. Instead, the page long-polls a
 * loopback server for jobs.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { deferred, type Deferred } from '#harness';
import { ROOT } from '../../course/paths.ts';
import type { PageEvent, PageRequest, PageResult } from '../../site/editor/grading/page-grade.ts';

export type WatchedGrade = PageResult & {
  /** The distinct event types that the grader emitted. */
  readonly events: readonly PageEvent['type'][];
};

export type GradingPage = {
  /** The browser's process ID, which is also its process group ID. */
  readonly pid: number;
  /** @param stopAt aborts grading at the first event of this type */
  grade(lab: string, request: PageRequest, stopAt?: PageEvent['type']): Promise<WatchedGrade>;
  close(): Promise<void>;
};

const DRIVER = `
import { createPageGrader } from './grader/site/editor/grading/page-grader.ts';
const graders = {};
async function grade({ lab, request, stopAt }) {
  const [events, stop] = [new Set(), new AbortController()];
  const onEvent = ({ type }) => events.add(type) && type === stopAt && stop.abort();
  graders[lab] ??= createPageGrader(lab);
  const result = await graders[lab].grade(request, { signal: stop.signal, onEvent });
  return { result: { ...result, events: [...events] } };
}
(async () => {
  for (let answer = {}; ; ) {
    const response = await fetch(SERVER, { method: 'POST', body: JSON.stringify(answer) });
    const job = await response.json();
    answer = job.lab ? await grade(job).catch((error) => ({ error: error.message })) : {};
  }
})();`;

async function writePage(folder: string, server: string): Promise<void> {
  await build({
    stdin: { contents: DRIVER, resolveDir: ROOT },
    bundle: true,
    define: { SERVER: JSON.stringify(server) },
    outfile: path.join(folder, 'driver.js'),
  });
  const scripts = "script-src 'self' file: 'unsafe-eval'; worker-src blob:";
  const policy = `default-src 'none'; ${scripts}; connect-src ${server}`;
  const head = `<meta http-equiv="Content-Security-Policy" content="${policy}">`;
  fs.writeFileSync(
    path.join(folder, 'index.html'),
    `<!doctype html>${head}<script src="driver.js"></script>`,
  );
}

function listFlags(executable: string, profile: string): string[] {
  if (executable.includes('firefox')) return ['--no-remote', '--profile', profile];
  const quiet = ['--disable-background-networking', '--disable-component-update', '--no-first-run'];
  // Chromium's sandbox doesn't work as root in a container, and we open only our own page.
  return ['--no-sandbox', '--disable-gpu', ...quiet, `--user-data-dir=${profile}`];
}

type Answer = { readonly result?: WatchedGrade; readonly error?: string };

/** Serves the page's files, and sends it one job at a time. */
class JobServer {
  readonly server = http.createServer((request, response) => void this.#serve(request, response));
  readonly #folder: string;
  #waiting: http.ServerResponse | undefined;
  answer: Deferred<Answer> = deferred();

  constructor(folder: string) {
    this.#folder = folder;
  }

  async #serve(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
    if (request.method === 'POST') {
      this.#waiting = response.setHeader('access-control-allow-origin', '*');
      return this.answer.resolve(JSON.parse(await readText(request)) as Answer);
    }
    const file = path.join(this.#folder, new URL(request.url ?? '', 'http://any').pathname);
    if (fs.statSync(file, { throwIfNoEntry: false })?.isFile()) response.end(fs.readFileSync(file));
    else response.writeHead(404).end();
  }

  ask(job: object): Promise<Answer> {
    this.answer = deferred();
    this.#waiting?.end(JSON.stringify(job));
    return this.answer.promise;
  }
}

/** @param files the grader's scripts, keyed by their paths in the site */
export async function openGradingPage(
  executable: string,
  files: ReadonlyMap<string, string>,
  protocol: 'file' | 'http' = 'file',
): Promise<GradingPage> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'grading-page-'));
  for (const name of ['assets', 'profile']) fs.mkdirSync(path.join(folder, name));
  for (const [file, text] of files) fs.writeFileSync(path.join(folder, file), text);
  const jobs = new JobServer(folder);
  await once(jobs.server.listen(0, '127.0.0.1'), 'listening');
  const server = `http://127.0.0.1:${(jobs.server.address() as AddressInfo).port}`;
  await writePage(folder, server);
  const page = `${protocol === 'file' ? pathToFileURL(folder).href : server}/index.html`;
  const flags = ['--headless', ...listFlags(executable, path.join(folder, 'profile')), page];
  const browser = spawn(executable, flags, { detached: true, stdio: 'ignore' });
  const pid = browser.pid as number;
  const ended = once(browser, 'exit').then((): Answer => ({ error: 'the browser has ended' }));
  const kill = (): void =>
    void (browser.exitCode ?? browser.signalCode ?? process.kill(-pid, 'SIGKILL'));
  process.once('exit', kill);
  await Promise.race([jobs.answer.promise, ended]);
  return {
    pid,
    async grade(lab, request, stopAt) {
      const { result, error } = await Promise.race([jobs.ask({ lab, request, stopAt }), ended]);
      if (!result) throw new Error(error);
      return result;
    },
    async close() {
      process.removeListener('exit', kill);
      kill();
      await ended;
      jobs.server.close().closeAllConnections();
      fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
