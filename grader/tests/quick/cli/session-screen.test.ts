import { expect, test, vi } from 'vitest';
import { SessionScreen } from '../../../cli/commands/session/session-screen.ts';
import * as screenRows from '../../../cli/terminal/screen-rows.ts';
import { screenReportLines } from '../../../formats/text/screen-report.ts';
import * as terminalStyle from '../../../formats/text/terminal-style.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import { createLongFailure } from '../../support/long-failure.ts';

const style = terminalStyle.createStyle({
  env: { NO_COLOR: '1' },
  tty: true,
  columns: 100,
  platform: 'linux',
});

test.each([24, 32, 40])(
  'the violation, type errors and the score stay on a screen of %i rows',
  async (height) => {
    const sizes = { words: 3, events: 8, lines: 12, frames: 0, faults: 3, errors: 2 };
    const [finished, kit] = await Promise.all([createLongFailure(sizes), loadKit('lab1')]);
    let output = '';
    vi.spyOn(screenRows, 'readScreenHeight').mockReturnValue(height);
    vi.spyOn(process.stdout, 'write').mockImplementation((text) => Boolean((output += text)));
    vi.spyOn(terminalStyle, 'detectStyle').mockReturnValue(style);
    const screen = new SessionScreen(true);
    screen.describeFooter = () => ({ offer: 'Press n.', keys: 'q quit', reminder: 'Save.' });
    screen.showReport(screenReportLines(finished, kit, screen.style, screen.reportRows));
    vi.restoreAllMocks();
    const visible = output.split('\n').slice(-height).join('\n');
    expect(visible).toMatch(/^✗ [\w-]+ \(A5\)[^]*c1 fails[^]*type errors[^]*RPC: 0\/25/m);
  },
);
