/** Note 22: rolling upgrades and rollbacks between versions of a program. */
import { defineExperiment, type Experiment, type Play } from '#kit';
import type { ShardStory } from '#kit/lab5';
import { CustomerService, type Version } from './customer-service.ts';
import { definePlay, isNote } from './define.ts';

const program = 'the program of plays/upgrades.ts';

// #region versions
/** Knows the phone number of a customer. */
const version1: Version = {
  number: 1,
  read: ({ phone }) => (phone ? { phone } : undefined),
  write: ({ phone }) => ({ phone }),
};
/** Knows an email address, too. */
const version2: Version = {
  number: 2,
  read: ({ phone, email = null }) => (phone ? { phone, email } : undefined),
  write: ({ phone, email = null }) => ({ phone, email }),
};
// #endregion versions

// #region new-format
/** Can also read the new format, which has a list of phone numbers. It writes the old one. */
const version3: Version = {
  ...version2,
  number: 3,
  read: (stored) => version2.read({ phone: stored.phones?.[0], ...stored }),
};
/** Reads both formats, and writes the new one. */
const version4: Version = {
  ...version3,
  number: 4,
  write: ({ phone, email = null }) => ({ phones: [phone], email }),
};
// #endregion new-format

const isWrite = (message: unknown): boolean =>
  (message as { readonly method?: unknown } | null)?.method === 'Write';

const mixedVersions = definePlay({
  id: 'mixed-versions',
  step: 'A1',
  program,
  opening:
    "web1 and web2 run version 1 of a program that stores customers' phone numbers. web1 is " +
    'upgraded to version 2, which also stores email addresses. Before web2 is upgraded, Ann adds ' +
    'her email address through web1, and changes her phone number through web2.',
  question:
    "web2 has read Ann's record, and writes it back with her new phone number. What will Ann see " +
    'on her page?',
  choices: ['Both changes', 'Only the new email address', 'Only the new phone number'],
  correct: 'Only the new phone number',
  isDecisive: (event) => event.type === 'send' && event.node === 'web2' && isWrite(event.message),
  answer:
    'With the unedited play, she sees only the new phone number. web2 read all fields, but wrote ' +
    'back only those that its version knows. Both changes were confirmed, no message was lost, ' +
    'and no server reported an error.',
  async run(story) {
    const service = new CustomerService(story, ['web1', 'web2'], version1);
    await story.sleep(1);
    await service.install('web1', version2);
    await service.update('web1', 'ann', { email: 'ann@home' });
    await service.update('web2', 'ann', { phone: '777' });
    story.note('Ann looks at her page.');
    await service.show('web1', 'ann');
  },
});

const rollback = definePlay({
  id: 'rollback',
  step: 'A1',
  program,
  opening:
    'Version 2 stores one phone number per customer. Version 4 stores a list of numbers, and can ' +
    'read both formats. web1 is upgraded to version 4, and Ann changes her number. Then a bug is ' +
    'found in version 4, and web1 is rolled back to version 2, which has worked for a year.',
  question: 'What does version 2 tell Ann?',
  choices: ['Her new number', 'Her old number', 'That it cannot read her data'],
  correct: 'That it cannot read her data',
  isDecisive: isNote('Ann looks'),
  answer:
    "Version 2 cannot read her data. The program was rolled back but the data wasn't, and " +
    "version 2 doesn't understand a list of phone numbers.",
  async run(story) {
    const service = new CustomerService(story, ['web1'], version2);
    await story.sleep(1);
    await service.install('web1', version4);
    await service.update('web1', 'ann', { phone: '777' });
    await service.install('web1', version2);
    story.note('Ann looks at her page.');
    await service.show('web1', 'ann');
  },
});

const SERVERS = ['web1', 'web2', 'web3'];
const CUSTOMERS = 100;
/** The number of requests to send after each server changes version. */
const REQUESTS = 100;

/** Sends requests, about half of them updates. Returns how many hit an unreadable record. */
async function countFailures(story: ShardStory, service: CustomerService): Promise<number> {
  let failures = 0;
  for (let i = 0; i < REQUESTS; i++) {
    const server = story.dice.pick(SERVERS);
    const name = `customer ${story.dice.integer(1, CUSTOMERS)}`;
    const reply = story.dice.chance(0.5)
      ? await service.update(server, name, { phone: '777' })
      : await service.show(server, name);
    if (reply === 'cannot read') failures++;
  }
  return failures;
}

/** Installs a version on one server at a time while users keep sending requests. */
async function installEverywhere(
  story: ShardStory,
  service: CustomerService,
  version: Version,
): Promise<number> {
  let failures = 0;
  for (const server of SERVERS) {
    await service.install(server, version);
    failures += await countFailures(story, service);
  }
  return failures;
}

const twoSteps = defineExperiment<ShardStory>({
  id: 'two-steps',
  opening:
    'Three web servers are upgraded one at a time, and then rolled back one at a time. After ' +
    'each server changes version, users send 100 requests. Version 2 knows only the old data ' +
    'format. Versions 3 and 4 can read both formats, but version 3 writes the old one, and ' +
    'version 4 writes the new one.',
  question: 'Which of these upgrades can you roll out and roll back without a failed request?',
  choices: ['2 → 4', '2 → 3 and 3 → 4', 'All three'],
  correct: '2 → 3 and 3 → 4',
  answer:
    '2 → 3 and 3 → 4. In both upgrades, each version can read everything that the other writes. ' +
    'In 2 → 4, version 2 cannot read what version 4 writes.',
  async measure(runStory) {
    const rows = [['release', 'requests', 'failed on the way there', 'failed on the way back']];
    for (const [before, after] of [
      [version2, version4],
      [version2, version3],
      [version3, version4],
    ] as const)
      await runStory(async (story) => {
        const service = new CustomerService(story, SERVERS, before);
        await story.sleep(1);
        const there = await installEverywhere(story, service, after);
        const back = await installEverywhere(story, service, before);
        const requests = 2 * SERVERS.length * REQUESTS;
        rows.push([`${before.number} → ${after.number}`, ...[requests, there, back].map(String)]);
      });
    return rows;
  },
});

export const upgrades: readonly Play[] = [mixedVersions, rollback];
export const upgradeExperiments: readonly Experiment[] = [twoSteps];
