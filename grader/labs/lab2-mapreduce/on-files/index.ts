/** MapReduce on files of this machine, as its command uses it. */
export { generateCorpus, parseSize } from './generate-corpus.ts';
export {
  cutIntoPieces,
  readBytes,
  readPiece,
  type InputFile,
  type InputPiece,
} from './input-pieces.ts';
export { createApp, type AppChoice } from './roles.ts';
export {
  FileJobRun,
  type FileJob,
  type JobFailure,
  type JobState,
  type WorkerState,
} from './run-file-job.ts';
export { runSequentially } from '../story/sequential.ts';
