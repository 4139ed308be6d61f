/**
 * Makes as many of the allowed choices as fit together. Its groups fetch their own shards and check
 * ownership on arrival. Its clerk locks shards in any order, gives up instead of waiting, doesn't
 * record those aborts, and returns before the groups have its decision. Its groups can't also wait
 * for locks, because clerks that lock in different orders would then deadlock.
 */
import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
import { Configs } from '../../../../../solutions/lab5-sharding/configs.ts';
import { parts } from '../../../../../solutions/lab5-sharding/index.ts';
import {
  createFetchingGroup,
  FetchingGroup,
  withLateDecisions,
  WritingController,
} from '../part-d/choice-fetches-shards.ts';
import { withoutWaiting } from '../part-d/never-waits-with-a-lock.ts';
import { EarlyClerk, withEarlyCheck } from './choice-early-answers.ts';

const createGroup = createFetchingGroup((getRaft) => withEarlyCheck(FetchingGroup, getRaft));
const Clerk = withLateDecisions(withoutWaiting(EarlyClerk));

export const start = startWith({
  ...parts,
  createGroup,
  createTransactionGroup: createGroup,
  createTransactionClerk: (env, directory) => new Clerk(env, directory),
  createController: (env, directory) => new WritingController(env, new Configs(env, directory)),
});
