import fs from 'node:fs';
import path from 'node:path';
import { assert, onTestFinished, vi } from 'vitest';
import { parseTarget } from '../../../cli/args/targets.ts';
import { ROOT } from '../../../course/paths.ts';
import { findSkeleton } from '../../../course/skeletons.ts';
import { buildAnswerFiles, findAnswer } from '../../../programs/answers/find-answer.ts';
import { editSource } from '../../../tools/edit-source.ts';
import { hasTmux, TmuxTerminal } from '../../../tools/tmux-terminal.ts';
import { WAIT_TIMEOUT } from '../../../tools/vitest/test-timeout.ts';
import { reportMissingTool } from '../missing-tool.ts';
import { WITHOUT_CERTIFICATES } from '../quick-start.ts';
import { Course } from './bad-input/course.ts';

export const LACKS_TERMINAL = !hasTmux();
if (LACKS_TERMINAL) reportMissingTool('The tests in a terminal', 'tmux is not installed');

/** The last line of a session that has nothing left to do. */
export const IDLE = /Each save grades .*$/;

const waitFor = <T>(check: () => T): Promise<T> => vi.waitFor(check, WAIT_TIMEOUT);

/** A copy of the course with its notes, whose commands run in a real terminal. */
export class StudentCourse extends Course {
  constructor() {
    super();
    for (const name of ['notes', 'vitest.config.ts'])
      fs.cpSync(path.join(ROOT, name), this.path(name), { recursive: true });
    this.useOneHost().startOver();
  }

  /** Goes back to the skeletons of Lab 1, with no results. */
  startOver() {
    for (const name of ['.grades', 'labs/lab1-rpc'])
      fs.rmSync(this.path(name), { recursive: true, force: true });
    fs.cpSync(path.join(ROOT, 'labs/lab1-rpc'), this.path('labs/lab1-rpc'), { recursive: true });
    for (const name of fs.readdirSync(this.path('labs/lab1-rpc'))) {
      const skeleton = findSkeleton(`labs/lab1-rpc/${name}`);
      if (skeleton !== undefined) this.write(`labs/lab1-rpc/${name}`, skeleton);
    }
  }

  /** Saves a step's worked answer as an editor would, with a slip in one of its files if given. */
  save(step: string, slip?: readonly [file: string, from: string, to: string]) {
    const target = parseTarget(step);
    for (const [name, answer] of buildAnswerFiles(target.lab, findAnswer(target))) {
      const text = name === slip?.[0] ? editSource(answer, slip[1], slip[2]) : answer;
      const file = `labs/${target.lab.folder}/${name}`;
      if (!fs.existsSync(this.path(file)) || this.read(file) !== text) this.write(file, text);
    }
  }

  /** Runs a command in a terminal, until the test ends. */
  openTerminal(line: string, { rows = 24, look = 'off' } = {}) {
    const env = { ...WITHOUT_CERTIFICATES, SECOND_LOOK: look };
    const command = [process.execPath, 'grader/start.mjs', ...line.split(' ')];
    const terminal = new TmuxTerminal(command, { folder: this.folder, rows, env });
    onTestFinished(() => terminal[Symbol.asyncDispose]());
    return Object.assign(terminal, {
      /** Waits until the screen has all of these, and returns it. */
      see(...patterns: (string | RegExp)[]) {
        return waitFor(() => {
          const screen = terminal.readScreen();
          const missing = patterns.find((pattern) =>
            typeof pattern === 'string' ? !screen.includes(pattern) : !pattern.test(screen),
          );
          assert(!missing, `${missing} is not on this screen:\n${screen}`);
          return screen;
        });
      },
      waitForEnd: () => waitFor(() => assert(terminal.hasEnded, 'The command is still running.')),
    });
  }
}
