/** A worked answer's button, which does in the editor what `npm run reset -- --answer` does. */
import type { AnswerPrograms } from '../../answers/answer-programs.ts';
import type { EditorContext } from '../text/commands.ts';
import { readHistory, type GradeHistory } from '../../storage/history.ts';
import { hashProgramFiles } from '../work/passes.ts';
import type { PassingVersion, PassingVersions } from '../work/passing-versions.ts';
import { planAnswerCode, planAnswerHistory } from '../work/plan-answer.ts';
import type { SafeStorage } from '../../storage/safe-storage.ts';
import type { Work } from '../work/work.ts';
import { find, loadScript, type Act } from './elements.ts';
import { hideNotice, showNotice } from './notices.ts';

/** Hide this notice once the student moves on, or its Undo would set aside their newer work. */
export const ANSWER_NOTICE = 'answer';

export type AnswerContext = {
  readonly place: EditorContext;
  readonly storage: SafeStorage;
  readonly work: Work;
  readonly passingVersions: PassingVersions;
  readonly restoreVersion: (version: PassingVersion) => void;
  readonly replaceHistory: (history: GradeHistory) => void;
  readonly act: Act;
};

/**
 * Saves the whole lab with its progress, so that one click brings both back. Each replaced file
 * also gets the usual backup, which never expires.
 */
function backUp({ place, storage, work, passingVersions }: AnswerContext, answer: string) {
  const { lab, labs } = place;
  const files = work.readLab(lab);
  const version: PassingVersion = {
    lab: lab.id,
    stamp: hashProgramFiles(files, labs),
    time: Date.now(),
    steps: [],
    files,
    replaced: { answer, history: readHistory(storage, lab) },
  };
  passingVersions.keep(version);
  return version;
}

/** @param id the answer's step, or its part if that is independent */
export async function continueFromAnswer(context: AnswerContext, id: string): Promise<void> {
  const { place, storage, work, restoreVersion, replaceHistory, act } = context;
  const { lab } = place;
  const programs = await loadScript<AnswerPrograms>(`answers/${lab.id}-programs`).catch(() => {});
  if (!programs) {
    const text = 'The answer’s code could not be downloaded, so nothing was changed. Try again.';
    return showNotice(ANSWER_NOTICE, { text, isUrgent: true });
  }

  work.refresh();
  const current = work.readLab(lab);
  const files = planAnswerCode(lab, current, programs, id);
  // Pressing the button twice mustn't replace the way back with a backup of the answer itself.
  if (Object.keys({ ...current, ...files }).some((path) => current[path] !== files[path])) {
    const version = backUp(context, id);
    work.replaceLab(lab, files);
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
  replaceHistory(planAnswerHistory(lab, readHistory(storage, lab), id));
  const part = id.charAt(0);
  act({ kind: 'grade', selection: id === part ? { part } : { part, step: id } });
}
