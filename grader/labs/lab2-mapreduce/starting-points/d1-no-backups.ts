/**
 * Starting point for step D1: the coordinator waits for stragglers instead of starting backup
 * tasks.
 */
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from '../mutants/shared/start-with.ts';

export class PatientCoordinator extends Coordinator {
  protected override needsBackup(): boolean {
    return false;
  }
}

export const start = startWithCoordinator(PatientCoordinator);
