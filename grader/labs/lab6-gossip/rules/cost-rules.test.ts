import { expect, test } from 'vitest';
import { COUNT_BEGINS, COUNT_ENDS, type GossipCosts } from './cost-meter.ts';
import { add, CART, HandWrittenStore } from './hand-written-run.ts';

/** Makes two adds and sends three 10-byte messages, plus an uncounted message before and after. */
function sendSome(limits: GossipCosts): HandWrittenStore {
  const run = new HandWrittenStore(limits);
  const tell = (): HandWrittenStore => run.tell('n1', 'n2', '12345678');
  tell().emit({ type: 'note', text: COUNT_BEGINS }).write('n1', add('tea')).write('n1', add('jam'));
  for (let i = 0; i < 3; i++) tell();
  run.emit({ type: 'note', text: COUNT_ENDS });
  return tell();
}

/** Makes one timed add per delay. The last replica shows each add after that many ms. */
function delayAdds(limits: GossipCosts, delays: readonly number[]): HandWrittenStore {
  const run = new HandWrittenStore(limits);
  for (const [i, ms] of delays.entries()) {
    const query = { type: 'cart', key: `cart${i}` } as const;
    run.write('n1', add('tea', query.key), { isTimed: true }).tell('n1', 'n2').tell('n1', 'n3');
    run.read('n1', query, ['tea']).read('n2', query, ['tea']);
    run.wait(ms - 14).read('n3', query, []);
    run.wait(10).read('n3', query, ['tea']);
  }
  return run;
}

test.each<[GossipCosts, string[]]>([
  [{ messages: 1.5, bytes: 15 }, []],
  [{ messages: 1.4 }, ['within-budget']],
  [{ bytes: 14 }, ['within-budget']],
])('with limits %j, 1.5 messages and 15 bytes per write violate %j', (limits, rules) => {
  expect(sendSome(limits).brokenRules).toEqual(rules);
});

test.each<[GossipCosts, string[]]>([
  [{ median: 200, longest: 900 }, []],
  [{ median: 199 }, ['visible-soon']],
  [{ longest: 899 }, ['visible-soon']],
])('with limits %j, delays of 900, 100 and 200 ms violate %j', (limits, rules) => {
  expect(delayAdds(limits, [900, 100, 200]).brokenRules).toEqual(rules);
});

test('a timed add is not late just because a replayed read is late', () => {
  const run = new HandWrittenStore({ median: 100, longest: 100 });
  run.write('n1', add('tea'), { isTimed: true }).tell('n1', 'n2').tell('n1', 'n3');
  run.read('n1', CART, ['tea']).read('n2', CART, ['tea']);
  expect(run.wait(600).read('n3', CART, ['tea']).brokenRules).toEqual([]);
});

const addUntimed = (): HandWrittenStore =>
  delayAdds({ longest: 500 }, [100]).write('n1', add('jam')).tell('n1', 'n2');

test('an untimed add is late if a read misses it after the time limit', () => {
  expect(addUntimed().wait(600).read('n2', CART, []).brokenRules).toEqual(['visible-soon']);
});

test('an untimed add is not late just because its first read is late', () => {
  expect(addUntimed().wait(600).read('n2', CART, ['jam']).brokenRules).toEqual([]);
});

test('an add is not late if its replica has crashed', () => {
  expect(addUntimed().crash('n1').wait(600).read('n2', CART, []).brokenRules).toEqual([]);
});
