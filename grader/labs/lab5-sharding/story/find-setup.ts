import type { ScriptAction } from '#harness';
import type { FindSetup } from '../../../kit/lab-kit.ts';
import { parseStep } from './wire.ts';

const isInstall = (action: ScriptAction): boolean =>
  action.do === 'forge' && parseStep(action.message)?.method === 'InstallShard';

const isChange = (action: ScriptAction): boolean =>
  action.do === 'invoke' && action.method === 'change';

/**
 * Until the program migrates shards in step B3, `story.install` does it. Later calls rely on those
 * installs, and each install relies on the changes that gave the shard to its group.
 */
export const findSetup: FindSetup = (action, earlier) => {
  if (isInstall(action)) return earlier.filter(isChange);
  return action.do === 'invoke' ? earlier.filter(isInstall) : [];
};
