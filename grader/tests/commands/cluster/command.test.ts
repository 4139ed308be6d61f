import fs from 'node:fs';
import { expect, test } from 'vitest';
import { clusterTable } from '../../../cli/commands/cluster/cluster-table.ts';
import { until } from '../../support/until.ts';
import { startCommand } from './start-command.ts';

/** Identifies a process by its PID and start time, since PIDs can be reused. */
type StartedProcess = { readonly pid: string; readonly startedAt: string | undefined };

/** Returns a process's state and start time, or `{}` if it doesn't exist. */
function readProcess(pid: string): { readonly state?: string; readonly startedAt?: string } {
  try {
    const text = fs.readFileSync(`/proc/${pid}/stat`, 'utf8');
    const [state = '', ...others] = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return { state, startedAt: others[18] ?? '' };
  } catch {
    return {};
  }
}

/** Lists the command's child processes: the nodes and esbuild. */
function listChildren(pid = 0): StartedProcess[] {
  const text = fs.readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8');
  const pids = text.split(' ').filter(Boolean);
  return pids.map((one) => ({ pid: one, startedAt: readProcess(one).startedAt }));
}

/** Whether a process is still running. Zombies (exited but not yet reaped) don't count. */
const isRunning = ({ pid, startedAt }: StartedProcess): boolean => {
  const now = readProcess(pid);
  return now.state !== undefined && now.state !== 'Z' && now.startedAt === startedAt;
};

const isNode = ({ pid }: StartedProcess): boolean =>
  !fs.readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('--service');

const canSeeProcesses = fs.existsSync(`/proc/${process.pid}/task/${process.pid}/children`);

test.skipIf(!canSeeProcesses)(
  'keys kill, restart, partition and quit, leaving no processes behind',
  async () => {
    const command = startCommand('lab3', '--solution');
    const [, leader = ''] = await command.find(/n(\d): leader/);
    const children = listChildren(command.child.pid);
    const nodes = children.filter(isNode);
    expect(nodes.filter(isRunning)).toHaveLength(3);
    command.child.stdin.write(leader);
    await command.find(new RegExp(`n${leader} was killed \\(kill -9\\). Press ${leader}`));
    await command.find(new RegExp(`n${leader}: down`));
    command.child.stdin.write(leader);
    await command.find(new RegExp(`n${leader}: down[^]*n${leader}: (leader|follower) in term`));
    command.child.stdin.write('p');
    const [, cut] = await command.find(
      /is partitioned: (n\d) cannot reach the other nodes. Press p/,
    );
    await command.find(new RegExp(`^${cut}: .*, cut off$`, 'm'));
    command.child.stdin.write('p');
    await command.find(new RegExp(`is healed[^]*^${cut}: .* term \\d+$`, 'm'));
    command.child.stdin.write('q');
    expect(await command.closed).toEqual([0, null]);
    expect(command.out).toMatch(/The partition is healed.\n(n\d: .*\n)*All nodes have stopped.\n/);
    expect(nodes.filter(isRunning)).toEqual([]);
    // esbuild exits on its own once it notices that the command has exited.
    await expect.poll(() => children.filter(isRunning)).toEqual([]);
  },
);

test.skipIf(!canSeeProcesses)(
  'killing the command stops all its nodes, even a hung one',
  async () => {
    const entry = 'grader/tests/support/odd-programs/hangs-when-used.ts';
    const command = startCommand('lab3', '--entry', entry);
    await command.find(/: leader/);
    const nodes = listChildren(command.child.pid).filter(isRunning);
    expect(nodes.length).toBeGreaterThanOrEqual(3);
    // The hung node's event loop can't notice that its parent has exited.
    command.child.kill('SIGKILL');
    await command.closed;
    await until(() => nodes.every((one) => !isRunning(one)) || undefined);
  },
);

test('in Lab 3, a key hands over leadership to the next running server', async () => {
  const command = startCommand('lab3', '--solution', '--nodes', '5', '--slower', '5');
  const leader = Number((await command.find(/n(\d): leader/))[1]);
  const [next, successor] = [(leader % 5) + 1, ((leader + 1) % 5) + 1];
  command.child.stdin.write(String(next));
  await command.find(new RegExp(`n${next}: down`));
  command.child.stdin.write('t');
  const [sentence] = await command.find(/^n\d was asked .*/m);
  expect(sentence).toContain(`n${leader} was asked to hand over to n${successor}, which now leads`);
  await command.find(new RegExp(`n${successor}: leader`));
  const { code, verdict } = await command.quit();
  expect(verdict).toMatch(/✓ All \d+ safety rules hold/);
  expect(code).toBe(0);
});

test('before step E2, that key says what is missing, and stops no server', async () => {
  const entry = 'grader/labs/lab3-raft/starting-points/e1-no-challenges.ts';
  const command = startCommand('lab3', '--entry', entry, '--slower', '5');
  await command.find(/: leader/);
  command.child.stdin.write('t');
  await command.find(/needs transferLeadership, which you write in step E2/);
  expect((await command.quit()).code).toBe(0);
  expect(command.out).not.toContain('down');
});

test('in Lab 6, both sides of a partition accept writes and merge them when it heals', async () => {
  const command = startCommand('lab6', '--solution');
  const press = async (keys: string, ...lines: string[]): Promise<void> => {
    const from = command.out.length;
    command.child.stdin.write(keys);
    await until(() => lines.every((line) => command.out.includes(line, from)) || undefined);
  };
  try {
    await command.find(/n3: cart -, colour -, count 0/);
    await press('a', 'n1 has added tea.', 'n3: cart tea, colour -, count 0');
    await press('p', 'n1 cannot reach the other nodes');
    await press('rsc', 'n1: cart -, colour red, count 1');
    await press('ASC', 'n2: cart nut tea, colour gold, count 1');
    await press('p', ...['n1', 'n2', 'n3'].map((n) => `${n}: cart nut, colour gold red, count 2`));
    await press('1', 'n1: down');
    await press('c', "n1 isn't responding.");
    await press('1', 'n1: cart nut, colour gold red, count 2');
  } finally {
    command.child.stdin.write('q');
  }
  expect(await command.closed).toEqual([0, null]);
});

test('Lab 7 runs one part, and an isolated server waits for the partition to heal', async () => {
  const command = startCommand('lab7b', '--solution');
  try {
    await command.find(/^Running Part B: consensus\.[^]*claims to survive loss, /);
    command.child.stdin.write('p');
    await command.find(/n1 cannot reach/);
    // Match n1's latest status instead of waiting for a new line. Only changes are printed, and on
    // a busy machine n1 may already have been waiting before the partition.
    await command.find(/n1: waits(?![^]*n1: answers)/);
    command.child.stdin.write('p');
    await command.find(/is healed/);
    await command.find(/n1: answers(?![^]*n1: waits)/);
  } finally {
    command.child.stdin.write('q');
  }
  expect(await command.closed).toEqual([0, null]);
  expect(command.out).not.toContain('✗');
});

test('prints an error if the lab is unimplemented or has no cluster mode', async () => {
  const skeleton = startCommand(
    'lab3',
    '--entry',
    'grader/labs/lab3-raft/starting-points/a1-nothing.ts',
  );
  expect(await skeleton.closed).toEqual([2, null]);
  expect(skeleton.out).toMatch(
    /^Your Lab 3 can't run yet: step A1 is not implemented \(.*:\d+\)\./,
  );
  const entry = 'grader/labs/lab5-sharding/starting-points/d1-no-transactions.ts';
  const withoutPartD = startCommand('lab5d', '--entry', entry);
  expect(await withoutPartD.closed).toEqual([2, null]);
  expect(withoutPartD.out).toMatch(/^Your Lab 5 can't run yet: step D1 is not implemented\./);
  const first = startCommand('lab1');
  await first.closed;
  expect(first.out).toBe(
    'lab1 does not run as a cluster. These do: lab3, lab4, lab5, lab6, lab7.\n',
  );
});

test('the table has a line for each node, within 80 columns', () => {
  const facts = { term: '123', 'last index': '123456', applied: '123456', 'log length': '123456' };
  const lines = clusterTable(
    [
      { key: '1', node: 'n1', state: 'leader', life: 1, memory: 123e6, facts },
      { key: '2', node: 'n2', state: 'down', life: 0, memory: 0, facts: {} },
      {
        key: '3',
        node: 'k1',
        state: 'controller',
        life: 1,
        memory: 60e6,
        facts: { calls: '123456' },
      },
    ],
    80,
  );
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
  expect(`\n${lines.join('\n')}\n`).toMatchInlineSnapshot(`
    "
        node              term  last index  applied  log length   calls  memory
     1  n1    leader       123      123456   123456      123456          123 MB
     2  n2    down
     3  k1    controller                                         123456   60 MB
    "
  `);
});
