/**
 * The guarantees that hold both in the simulator and on real machines. No case depends on how fast
 * the machine is.
 */
import { expect } from 'vitest';
import { MAX_DATAGRAM, MAX_RPC, type Plain } from '#harness';
import { STEPS } from './contract-steps.ts';
import {
  hasSaid,
  listener,
  said,
  sayError,
  startAll,
  type ContractCase,
} from './contract-world.ts';

/** A long RPC timeout, so that calls succeed even on a busy machine. */
const PATIENT = { timeout: 50_000 };

const SAVES: readonly ContractCase[] = [
  {
    title: 'effects happen in program order, after the saves that precede them',
    nodes: {
      n1: (env) => ({
        work() {
          env.net.send('n2', 'a');
          env.disk.save({ a: 1 });
          env.net.send('n2', 'b');
          env.trace('c');
          env.disk.save({ a: 2 });
          env.trace('d');
          return 'done';
        },
      }),
      n2: listener,
    },
    async tell(world) {
      await startAll(world, 'n2', 'n1');
      await world.invoke('n1', 'work');
    },
    check(events) {
      const own = events.filter((event) => 'node' in event && event.node === 'n1');
      expect(own.map(({ type }) => type)).toEqual([
        'start',
        'invoke',
        'send',
        'save',
        'durable',
        'send',
        'say',
        'save',
        'durable',
        'say',
        'return',
      ]);
      expect(own.flatMap((event) => (event.type === 'durable' ? [event.cells] : []))).toEqual([
        { a: 1 },
        { a: 2 },
      ]);
    },
  },
  {
    title: 'saves and deletions are visible immediately and after a crash',
    nodes: {
      n1(env) {
        const say = (): void => env.trace(JSON.stringify([env.disk.load('a'), env.disk.load('b')]));
        say();
        return {
          save() {
            env.disk.save({ a: { log: [1, 2] }, b: 'b' });
            env.disk.save({ a: { log: [1, 2, 3] }, b: undefined });
            say();
          },
        };
      },
    },
    async tell(world) {
      await world.start('n1');
      await world.invoke('n1', 'save');
      await world.crash('n1');
      await world.start('n1');
      await world.until(() => said(world.events).length === 3);
    },
    check: (events) =>
      expect(said(events)).toEqual([
        '[null,null]',
        '[{"log":[1,2,3]},null]',
        '[{"log":[1,2,3]},null]',
      ]),
  },
  {
    title: 'a crash right after a save discards the effects that follow it',
    nodes: {
      n1: (env) => ({
        betray() {
          env.disk.save({ secret: 1 });
          env.net.send('n2', 'secret');
          env.trace('secret');
        },
        ping: () => env.net.send('n2', 'ping'),
      }),
      n2: listener,
    },
    async tell(world) {
      await startAll(world, 'n2', 'n1');
      void world.invoke('n1', 'betray');
      await world.until(() => world.events.some(({ type }) => type === 'save'));
      await world.crash('n1');
      await world.start('n1');
      void world.invoke('n1', 'ping');
      await world.until(() => hasSaid(world, 'n1: "ping"'));
    },
    check: (events) => expect(said(events)).toEqual(['n1: "ping"']),
  },
];

const VALUES: readonly ContractCase[] = [
  {
    title: 'values that arrive or are loaded are frozen, and are copies',
    nodes: {
      n1(env) {
        const list = [1];
        env.disk.save({ list });
        env.net.send('n2', { list });
        list.push(2);
        const loaded = env.disk.load('list');
        env.trace(`${Object.isFrozen(loaded)} ${JSON.stringify(loaded)}`);
        env.trace(`the same again: ${loaded === env.disk.load('list')}`);
        env.disk.save({ list: [loaded ?? null] });
        const [part] = env.disk.load('list') as Plain[];
        env.trace(`a part goes uncopied: ${part === loaded}`);
      },
      n2: (env) =>
        env.net.receive((message) => {
          const { list } = message as { list: Plain };
          env.trace(`${Object.isFrozen(list)} ${JSON.stringify(list)}`);
        }),
    },
    async tell(world) {
      await startAll(world, 'n2', 'n1');
      await world.until(() => said(world.events).length === 4);
    },
    check: (events) =>
      expect(said(events).toSorted()).toEqual([
        'a part goes uncopied: true',
        'the same again: true',
        'true [1]',
        'true [1]',
      ]),
  },
  {
    title: 'invalid messages and saves throw at the call site',
    nodes: {
      n1(env) {
        sayError(env, () => env.net.send('n2', 'x'.repeat(MAX_DATAGRAM)));
        sayError(env, () => env.net.send('n2', { at: [new Date(0)] } as never));
        sayError(env, () => env.disk.save({ a: undefined, b: { c: NaN } }));
        sayError(env, () => void env.rpc.call('n2', 'echo', 'x'.repeat(MAX_RPC)));
        sayError(env, () => void env.sleep(NaN));
      },
    },
    async tell(world) {
      await world.start('n1');
      await world.until(() => said(world.events).length === 5);
    },
    check(events) {
      const texts = said(events);
      expect(texts[0]).toMatch(/^message is over the message size limit of 65507 bytes/);
      expect(texts[1]).toMatch(/^message/);
      expect(texts[2]).toMatch(/^cell b/);
      expect(texts[3]).toMatch(/^echo/);
      expect(texts[4]).toMatch(/env.sleep expects a number of milliseconds, but got NaN/);
      expect(events.map(({ type }) => type)).toEqual(['start', 'say', 'say', 'say', 'say', 'say']);
    },
  },
];

const MESSAGES: readonly ContractCase[] = [
  {
    title: 'a message to an unknown node is lost, and a message to self arrives',
    nodes: {
      n1(env) {
        listener(env);
        env.net.send('nobody', 1);
        env.net.send('n1', 2);
        env.trace('sent');
      },
    },
    async tell(world) {
      await world.start('n1');
      await world.until(() => said(world.events).length === 2);
    },
    check(events) {
      expect(said(events)).toEqual(['sent', 'n1: 2']);
      expect(events.find(({ type }) => type === 'drop')).toMatchObject({ why: 'no-such-node' });
    },
  },
  {
    title: 'a call returns its reply, however large; without a handler it returns undefined',
    nodes: {
      n1(env) {
        env.net.receive(() => env.trace('a call reached a receiver of datagrams'));
        return {
          async call() {
            const reply = await env.rpc.call('n2', 'twice', 'x'.repeat(100_000), PATIENT);
            const none = await env.rpc.call('n2', 'unknown', null, { timeout: 20 });
            return [String(reply).length, none === undefined];
          },
        };
      },
      n2: (env) => env.rpc.handle('twice', async (text) => `${String(text)}${String(text)}`),
    },
    async tell(world) {
      await startAll(world, 'n2', 'n1');
      await world.invoke('n1', 'call');
      await world.until(() => said(world.events).length > 0);
    },
    check(events) {
      expect(events.findLast(({ type }) => type === 'return')).toMatchObject({
        value: [200_000, true],
      });
      expect(said(events)).toEqual(['no handler for unknown, called by n1']);
    },
  },
  {
    title: 'a reply to a call from before a restart matches no new call',
    nodes: {
      n1: (env) => ({
        async ask(what: Plain) {
          env.trace(`${String(what)} → ${String(await env.rpc.call('n2', 'ask', what, PATIENT))}`);
        },
      }),
      n2(env) {
        // Holds back the reply to the first request until the second one arrives.
        let answerFirst = (): void => {};
        env.rpc.handle('ask', (what) => {
          if (what !== 'first') {
            answerFirst();
            return env.sleep(5).then(() => `to ${String(what)}`);
          }
          env.trace('asked');
          return new Promise((resolve) => {
            answerFirst = () => resolve('to first');
          });
        });
      },
    },
    async tell(world) {
      await startAll(world, 'n2', 'n1');
      void world.invoke('n1', 'ask', 'first');
      await world.until(() => hasSaid(world, 'asked'));
      await world.crash('n1');
      await world.start('n1');
      await world.invoke('n1', 'ask', 'second');
    },
    check(events) {
      expect(said(events)).toEqual(['asked', 'second → to second']);
      const replies = events.filter((one) => one.type === 'deliver' && one.node === 'n1');
      expect(replies.map((one) => 'late' in one)).toEqual([true, false]);
    },
  },
];

export const CONTRACT: readonly ContractCase[] = [...SAVES, ...VALUES, ...MESSAGES, ...STEPS];
