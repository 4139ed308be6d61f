import { studentHarness, type Millis } from '#harness';
import { compileUnisolated } from '../../../../engine/language/evaluate.ts';
import type { LabKit, NodeProgram } from '../../../../kit/lab-kit.ts';
import { buildStudentProgram, type RecordedSubject } from '../record-subject.ts';
import { LoggingWriter, TOP_FRAME } from './add-logging.ts';
import { parseParts } from './parts.ts';
import { RunLogger, type RunLog } from './run-logger.ts';

/** Lets the logger read the simulator's own disks. */
const shareWorld = (kit: LabKit, logger: RunLogger): LabKit => ({
  ...kit,
  createStory: (world, ...rest) => kit.createStory((logger.world = world), ...rest),
  createBoot: (program, role, world) => kit.createBoot(program, role, (logger.world = world)),
});

/**
 * Repeats a recorded run with logging instead of probes. Throws if it isn't the same run.
 * @param isWanted chooses the times at which every step is kept
 */
export async function logRun(
  { subject, kit, recording, run, repeat }: RecordedSubject,
  isWanted: (at: Millis) => boolean,
): Promise<RunLog> {
  const writer = new LoggingWriter();
  const files = { ...subject.files };
  for (const [name, source] of Object.entries(files))
    if (recording.functions.some(({ file }) => file.endsWith(`/${name}`)))
      files[name] = writer.addLogging(parseParts(name, source));
  const { program: bundle } = await buildStudentProgram({ ...subject, files });
  const compiled = compileUnisolated(bundle.code, studentHarness);
  const program = ((life) => compiled.evaluate(life)) as NodeProgram;

  const logger = new RunLogger(writer.parts, isWanted);
  const { watchdog, observe, topFrame } = logger;
  Reflect.set(globalThis, TOP_FRAME, topFrame);
  try {
    const outcome = await repeat({
      kit: shareWorld(kit, logger),
      program,
      watchdog,
      observers: [observe],
    });
    if (outcome.digest !== run.run.digest)
      throw new Error(`logging changed the run: ${outcome.violation?.text ?? outcome.error}`);
    return logger.finish();
  } finally {
    Reflect.deleteProperty(globalThis, TOP_FRAME);
  }
}
