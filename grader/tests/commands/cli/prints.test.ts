import { expect, test } from 'vitest';
import { Course } from '../../support/cli/bad-input/course.ts';

const course = new Course().shorten().shortenTimeout().skipTypeCheck().useOneHost();
const SAVED = '.grades/failures/1a-first-call.json';

const writeClient = (body: string): void =>
  course.write(
    'labs/lab1-rpc/client.ts',
    `console.info('DEBUG module');
    export const createClient = (env) => {
      console.table(['DEBUG start']);
      return { async call() { ${body} } };
    };`,
  );

const grep = (out: string): string[] => out.split('\n').filter((line) => /DEBUG \d+ /.test(line));

test('a report has the last prints, and a piped replay has each line once', async () => {
  writeClient(`for (let i = 0; i < 60; i++) {
      await env.sleep(2);
      env.disk.save({ memory: i });
      console.log('DEBUG %d', i, 'word '.repeat(i), 'END\\nsecond line');
    }
    throw new Error('after them');`);
  const { out: report } = await course.run(['grade', '1a-first-call']);
  expect(report).toMatch(/Last print of c1, at .*: DEBUG 59 .*…\n\n/);
  const { out: verbose } = await course.run(['grade', '1a-first-call', '--verbose']);
  expect(verbose).toMatch(/Last printed lines of c1:\n.*DEBUG 57.*\n.*DEBUG 58.*\n.*DEBUG 59/);
  expect(verbose).toContain(`More prints: npm run replay ${SAVED}`);
  for (const flags of [['--from', '0'], ['--list']]) {
    const { out } = await course.run(['replay', SAVED, ...flags]);
    expect(grep(out).map((line) => line.includes('END”'))).toEqual(Array(60).fill(true));
    expect(out.match(/“second line”/g)).toHaveLength(60);
    expect(out).not.toContain('leaves out');
    expect(out).toMatch(/DEBUG module.*DEBUG start/s);
  }

  const { out: near } = await course.run(['replay', SAVED]);
  expect(grep(near).at(-1)).toContain('DEBUG 59 ');
  expect(grep(near).length).toBeGreaterThan(15);
  expect(near).not.toMatch(/DEBUG (module|start|0 )/);
  const [, omitted, total] = /leaves out (\d+) of (\d+) printed lines.*--list/.exec(near);
  expect(total - omitted).toBe(near.match(/“(DEBUG|second line)/g).length);
});

test('--code shows a range at the start of a long run', async () => {
  writeClient(`for (let i = 0; i < 4500; i++) await env.sleep(1);
    throw new Error('after them');`);
  const range = ['--from', '100', '--to', '130', '--code'];
  const { out } = await course.run(['replay', '1a-first-call', '--seed', '1', ...range]);
  expect(out).toMatch(/Your code ran 3[01] times[^]*At 12\d\.\d+ ms, c1/);
});

test('a report has the prints of an event that hangs', async () => {
  writeClient(`await env.sleep(2);
    for (let i = 0; ; i++) if (i < 5) console.log('DEBUG', i, 'loops');`);
  const { out } = await course.run(['grade', '1a-first-call', '--fresh']);
  expect(out).toMatch(/Last print of c1, at .*: DEBUG 4 loops/);
});
