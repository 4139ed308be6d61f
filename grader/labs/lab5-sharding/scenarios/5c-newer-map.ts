import type { Plain } from '#harness';
import { parseClientRequest } from '#kit/lab4';
import { configKey, defineScenario, matchSteps, parseStep } from '#kit/lab5';

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: "a controller finishes other controllers' migrations before it changes the map.",
  note: '19-sharding#controller-recovery',
  shape: 'story',
  witnesses: { both: 'one controller crashed after its change, and another changed the map later' },
  async run(story) {
    const { nemesis } = story;
    story.startCluster({ groups: 3, controllers: 2 });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2', 'g3']);
    await story.move(0, 'g1');
    await story.append('c1');
    const { num, shards } = story.map.newest;
    // Once k2 sends a migration step or writes the next configuration, it must have read the map.
    const isAfterReading = (message: Plain): boolean => {
      const operation = parseClientRequest(message)?.args.operation;
      const isWrite = operation?.key === configKey(num + 1) && operation.op !== 'get';
      return isWrite || parseStep(message) !== undefined;
    };
    const busy = nemesis.hold({ from: 'k2', where: isAfterReading });
    const second = story.move(1, shards[1] === 'g2' ? 'g3' : 'g2', 'k2');
    await story.waitForProgress(() => busy.count > 0);
    // Drop k2's other messages, so that it makes no progress however long k1 takes.
    const others = nemesis.drop({ from: 'k2', where: (message) => !isAfterReading(message) });
    const lost = nemesis.drop(
      matchSteps('FreezeShard', { from: 'k1', where: (step) => step.num > num }),
    );
    void story.changeMap({ move: 0, to: 'g2' }, 'k1');
    await story.waitForProgress(() => story.map.newest.num > num);
    story.crash('k1');
    lost.lift();
    others.lift();
    busy.lift();
    busy.release();
    await second;
    story.witness('both', story.map.newest.num >= num + 2);
    story.restart('k1');
    await story.sleep(20);
    await Promise.all([story.append('c1'), story.append('c2', { key: 'b' })]);
  },
});
