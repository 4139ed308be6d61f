/** Uses Part D's transactions through the Redis port of the lab5 cluster. */
import path from 'node:path';
import type { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { gradingFolder } from '../../../course/paths.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { createTestFolder } from '../../support/temp-folder.ts';
import { until } from '../../support/until.ts';
import { connect, findLeader, insist, listStoreFlags, startCommand } from './start-command.ts';
import type { Command } from './start-command.ts';

const findProgram = (name: string): string => path.join(gradingFolder(findLab('lab5')), name);

/** Moves money back and forth, so that balances repeat, while a second client adds them up. */
async function openBank(command: Command) {
  const [admin, teller, auditor] = await Promise.all([1, 2, 3].map(() => connect(command)));
  await insist(admin, 'MSET', 'ann', '100', 'eve', '100');
  const bank = { admin, transfers: 0, totals: new Set<number>(), isOpen: true };
  const repeat = async (act: () => Promise<void>): Promise<void> => {
    while (bank.isOpen)
      await act().catch((error: Error) => expect(error.message).toMatch(/^(CLUSTERDOWN|TRYAGAIN)/));
  };
  const working = Promise.all([
    repeat(async () => {
      const amount = bank.transfers % 2 === 0 ? 5 : -5;
      await teller.multi().decrby('ann', amount).incrby('eve', amount).exec();
      bank.transfers++;
    }),
    repeat(async () => {
      // Separate reads in the order of the locks would trail a transfer, and rarely see half of it.
      const [eve, ann] = await auditor.mget('eve', 'ann');
      bank.totals.add(Number(ann) + Number(eve));
    }),
  ]);
  const close = async (): Promise<void> => {
    bank.isOpen = false;
    await working;
  };
  return Object.assign(bank, { close });
}

test('the total stays while leaders and the coordinator die and shards move', async () => {
  const command = startCommand('lab5', '--solution', ...(await listStoreFlags(3)));
  const bank = await openBank(command);
  const waitForTransfers = async (): Promise<void> => {
    const before = bank.transfers;
    await until(() => bank.transfers >= before + 2);
  };
  for (const prefix of ['g2', 's']) {
    await insist(bank.admin, 'KILL', await findLeader(bank.admin, prefix));
    await waitForTransfers();
  }
  await insist(bank.admin, 'JOIN', 'g3');
  await insist(bank.admin, 'MOVE', 'ann', 'g3');
  await waitForTransfers();
  await insist(bank.admin, 'KILL', 'c1');
  await insist(bank.admin, 'START', 'c1');
  await waitForTransfers();
  await bank.close();
  expect([...bank.totals]).toEqual([200]);
  const { code, verdict } = await command.quit();
  expect(verdict).toMatch(/✓ No client got .* strictly serializable\. ✓ All \d+ safety rules/);
  expect(code).toBe(0);
});

async function startMutant(name: string): Promise<Command> {
  const flags = ['--entry', findProgram(`mutants/${name}.ts`), '--nodes', '1'];
  return startCommand('lab5d', ...flags, ...(await listStoreFlags(3)));
}

test('an audit that sees half of a transfer is reported once', async () => {
  const command = await startMutant('tx-10-reads-one-by-one');
  const bank = await openBank(command);
  await until(() => [...bank.totals].some((total) => total !== 200));
  await bank.close();
  const { code, verdict } = await command.quit();
  expect(verdict.match(/[✗✓] .*?:/g)).toEqual([
    expect.stringMatching(/^✗ A client got a wrong result\. tx\//),
  ]);
  expect(code).toBe(1);
});

test('a rule of Part D is checked even if no client gets a wrong result', async () => {
  const command = await startMutant('tx-05-tells-before-it-is-decided');
  await insist(await connect(command), 'MSET', 'ann', '1', 'eve', '1');
  const { code, verdict } = await command.quit();
  expect(verdict).toMatch(/✗ The first rule that was broken: tx\/decided-before-told.* step D2 on/);
  expect(code).toBe(1);
});

const tryMset = (client: Redis): Promise<unknown> =>
  insist(client, 'MSET', 'ann', '1', 'eve', '2').catch((error: Error) => error.message);

test('a --data folder keeps its kind of servers, its data and its verdict', async () => {
  const start = async (target: string, folder: string) => {
    const flags = ['--solution', '--nodes', '1', '--data', folder, ...(await listStoreFlags(3))];
    const command = startCommand(target, ...flags);
    return { command, client: await connect(command) };
  };
  const reopen = async (target: string) => {
    const folder = createTestFolder('transactions-');
    const first = await start(target, folder);
    await insist(first.client, 'SET', 'bob', 'a@b');
    await first.command.quit();
    const { command, client } = await start('lab5', folder);
    const reply = await tryMset(client);
    expect(await insist(client, 'GET', 'bob')).toBe('a@b');
    const { verdict } = await command.quit();
    expect(verdict).toMatch(/in 2 runs on this folder.*✓ No client got a wrong result/);
    return { reply, verdict };
  };
  expect((await reopen('lab5d')).reply).toBe('OK');
  const { reply, verdict } = await reopen('lab5c');
  for (const text of [reply, verdict]) expect(text).toContain('folder was made without Part D');
});
