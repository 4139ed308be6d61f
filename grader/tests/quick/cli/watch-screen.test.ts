import { expect, test, vi } from 'vitest';
import { WatchScreen } from '../../../cli/commands/grade/watch-screen.ts';
import { readScreenHeight } from '../../../cli/terminal/screen-rows.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';

const style = createStyle({ env: { NO_COLOR: '1' }, tty: true, columns: 80, platform: 'linux' });

test('the violation, type errors and the score stay on the screen, in any report', () => {
  for (let length = 0; length < 2 * readScreenHeight(); length++) {
    const failure = ['', 'the violation', ...Array<string>(length).fill('proof')];
    let output = '';
    const write = vi
      .spyOn(process.stdout, 'write')
      .mockImplementation((text) => Boolean((output += text)));
    new WatchScreen(style, '').showResult(
      [...failure, '', 'a part', 'a type error', 'the score'],
      failure,
      ['a type error'],
    );
    write.mockRestore();
    const visible = output.split('\n').slice(-readScreenHeight());
    expect(
      visible.filter((row) => row === 'the violation'),
      `${length} rows`,
    ).toHaveLength(1);
    expect(visible).toEqual(expect.arrayContaining(['a type error', 'the score']));
  }
});
