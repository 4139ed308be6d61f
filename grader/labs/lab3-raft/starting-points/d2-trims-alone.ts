/** Before step D2: logs are compacted, but a lagging follower can't install a snapshot. */
import { todo } from '#harness';
import { RestoresNothing } from './d3-restores-nothing.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class TrimsAlone extends RestoresNothing {
  protected override onInstallSnapshot(): never {
    return todo('D2');
  }
}

export const start = startWithServer(TrimsAlone);
