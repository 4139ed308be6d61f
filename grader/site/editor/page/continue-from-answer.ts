/** A worked answer's button, which does in the editor what `npm run reset -- --answer` does. */
import type { AnswerPrograms } from '../../answers/answer-programs.ts';
import { readHistory } from '../../storage/history.ts';
import type { Files } from '../editor-data.ts';
import { hashProgramFiles, identifyFiles } from '../work/passes.ts';
import type { PassingVersion } from '../work/passing-versions.ts';
import { planAnswerCode, planAnswerPosition } from '../work/plan-answer.ts';
import { find, loadScript } from './elements.ts';
import { hideNotice, showNotice } from './notices.ts';
import type { ResultsContext } from './results-context.ts';

/** Hide this notice once the student moves on, or its Undo would set aside their newer work. */
export const ANSWER_NOTICE = 'answer';

export type AnswerContext = ResultsContext & {
  readonly restoreVersion: (version: PassingVersion) => void;
};

/**
 * Saves the whole lab, so that one click brings it back. If its files are still as an earlier
 * answer left them, the student's own code is in that answer's backup.
 * @param next the files that the answer will leave
 */
function backUp(context: AnswerContext, answer: string, next: Files): PassingVersion {
  const { place, storage, work, passingVersions } = context;
  const { lab, labs } = place;
  const files = work.readLab(lab);
  const stamp = hashProgramFiles(files, labs);
  const earlier = passingVersions
    .list()
    .find(({ replaced }) => replaced?.by === identifyFiles(files));
  const own = earlier ?? { lab: lab.id, stamp, time: Date.now(), steps: [], files };
  const by = identifyFiles(next);
  const replaced = earlier?.replaced ?? { answer, history: readHistory(storage, lab) };
  const version = { ...own, replaced: { ...replaced, by } };
  passingVersions.keep(version);
  return version;
}

/** @param id the answer's step, or its part if that is independent */
export async function continueFromAnswer(context: AnswerContext, id: string): Promise<void> {
  const { place, storage, work, replaced, restoreVersion } = context;
  const { lab } = place;
  const programs = await loadScript<AnswerPrograms>(`answers/${lab.id}-programs`).catch(() => {});
  if (!programs) {
    const text = 'The answer’s code could not be downloaded, so nothing was changed. Try again.';
    return showNotice(ANSWER_NOTICE, { text, isUrgent: true });
  }

  work.refresh();
  const current = work.readLab(lab);
  const files = planAnswerCode(lab, current, programs, id);
  replaced.remember(lab, files, planAnswerPosition(lab, readHistory(storage, lab), files, id));
  const version =
    identifyFiles(current) === identifyFiles(files) ? undefined : backUp(context, id, files);
  work.replaceLab(lab, files);
  if (!version) return;
  context.passingVersions.markAnswer(files, id);
  hideNotice('kept');
  showNotice(ANSWER_NOTICE, {
    text:
      `You now have the code of answer ${id}. To get your own code back, press Undo now, ` +
      'or restore it from “Earlier versions” at any time.',
    guarded: 'Undo',
    buttons: {
      Undo: () => restoreVersion(version),
      'Earlier versions': () => find('versions').click(),
    },
  });
  find('notices').scrollIntoView({ block: 'nearest' }); // On a phone, the page scrolls.
}
