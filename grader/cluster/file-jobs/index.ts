/** The API that the command line uses to run MapReduce on local files. */
export { generateCorpus, parseSize } from './generate-corpus.ts';
export {
  cutIntoPieces,
  readBytes,
  readPiece,
  type InputFile,
  type InputPiece,
} from '../../labs/lab2-mapreduce/on-files/input-pieces.ts';
export { MAX_PAIR_BYTES, MAX_PAIRS } from '../../labs/lab2-mapreduce/on-files/job-size.ts';
export { createApp, cutInputs, type AppChoice } from '../../labs/lab2-mapreduce/on-files/roles.ts';
export {
  FileJobRun,
  type FileJob,
  type JobFailure,
  type JobState,
  type WorkerState,
} from './run-file-job.ts';
export { runSequentially } from '../../labs/lab2-mapreduce/story/sequential.ts';
