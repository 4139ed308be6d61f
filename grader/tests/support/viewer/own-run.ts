/** Runs a student's program in this process, and opens the run as its page would. */
import assert from 'node:assert';
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../../../course/paths.ts';
import { tryRecording } from '../../../engine/parent/explain/record-execution.ts';
import { openSubmission } from '../../../engine/parent/submission/submission.ts';
import type { TurnRange } from '../../../engine/protocol/recording.ts';
import type { Lab } from '../../../kit/manifest.ts';
import type { Scenario } from '../../../kit/scenario.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import { readGivenFiles } from '../../../programs/answers/answers.ts';
import { findView } from '../../../viewer/file/run-page-file.ts';
import type { LabView } from '../../../viewer/lab-view.ts';
import { packDocument, unpackDocument } from '../../../viewer/packed-document.ts';
import { toRecordedRun } from '../../../viewer/run-document.ts';
import { ViewerState } from '../../../viewer/run/viewer-state.ts';
import { createHostInProcess } from '../host-in-process.ts';
import { writeFiles } from '../temp-folder.ts';

type Options = { readonly seed?: string; readonly range?: TurnRange; readonly tailSize?: number };

/**
 * @param folder where to create the student's `labs/` folder
 * @param files the student's files, by name
 */
export async function openOwnRun(
  folder: string,
  lab: Lab,
  files: Readonly<Record<string, string>>,
  scenario: Scenario,
  { seed = '1', range, tailSize = 200_000 }: Options = {},
) {
  const own = path.join(fs.mkdtempSync(path.join(folder, 'student-')), 'labs', lab.folder);
  writeFiles(own, { ...Object.fromEntries(readGivenFiles(lab)), ...files });
  const { program } = await openSubmission(lab, path.join(own, 'index.ts'), 'solution');
  const kit = await loadKit(lab.id);
  const runner = createHostInProcess(kit, { own: scenario });

  const settings = { keepGoing: true, rerunRate: 0, tracesPasses: true, tailSize };
  const task = { scenario: 'own', seeds: [{ number: 1, seed }], studentLabs: [], ...settings };
  const outcome = await runner.run(program, { type: 'run', ...task });
  assert(outcome.kind === 'result');
  const trace = outcome.result.passing ?? outcome.result.failures[0];
  assert(trace);
  const rerun = { scenario: 'own', seed, studentLabs: [] };
  const recording = await tryRecording(runner, program, rerun, trace.run, 'whole', range);
  assert(typeof recording !== 'string' && recording.memory, 'the memory was not recorded');

  const runs = [toRecordedRun('', trace, recording)];
  const packed = packDocument({ lab: lab.id, scenario: '', title: '', rules: [], runs });
  const shown = unpackDocument(JSON.parse(JSON.stringify(packed)) as typeof packed);
  const { view } = (await import(path.join(ROOT, findView(lab.folder)))) as { view: LabView };
  return { kit, program, trace, recording, viewerState: new ViewerState(shown.runs, view) };
}
