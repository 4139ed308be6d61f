/** Before step D1: the log grows forever. */
import { todo } from '#harness';
import { TrimsAlone } from './d2-trims-alone.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class WholeLog extends TrimsAlone {
  override snapshot(): void {
    todo('D1');
  }
}

export const start = startWithServer(WholeLog);
