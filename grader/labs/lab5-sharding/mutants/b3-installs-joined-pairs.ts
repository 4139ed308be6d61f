import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller drops one of two entries whose `key:value` strings are equal.',
  killers: ['5b-comes-back'],
  rule: 'fresh-answers',
});

type Store = { readonly data: Readonly<Record<string, string>> };

class Mutant extends ShardController {
  protected override ask(servers: readonly NodeId[], method: never, args: never): Promise<never> {
    const { state, ...move } = args as { readonly state?: Store | null };
    if (!state) return super.ask(servers, method, args) as Promise<never>;
    const pairs = new Map(Object.entries(state.data).map((pair) => [pair.join(':'), pair]));
    const data = Object.fromEntries(pairs.values());
    return super.ask(servers, method, {
      ...move,
      state: { ...state, data },
    } as never) as Promise<never>;
  }
}

export const start = startWithController(Mutant);
