/** Shows whether the student's work is saved, and keeps it in sync across browser tabs. */
import type { EditorLab } from '../editor-data.ts';
import { KEY_PREFIX, type SafeStorage } from '../../storage/safe-storage.ts';
import type { BackupReason, Work } from '../work/work.ts';
import { find, html, openDialog } from './elements.ts';
import { hideNotice, showNotice } from './notices.ts';
import { createDiff } from './versions.ts';

export type StorageContext = {
  readonly lab: EditorLab;
  readonly storage: SafeStorage;
  readonly work: Work;
  readonly download: () => void;
  readonly showVersions: () => void;
};

const PROBLEMS = {
  full: 'This browser’s storage is full, so your work is not being saved.',
  forbidden: 'This browser does not let the page store anything, so your work is not being saved.',
} as const;

const BACKUP_MESSAGES: Readonly<Record<BackupReason, string | undefined>> = {
  tab: 'was changed in two tabs at the same time. The other version was saved',
  replaced: 'was replaced. Your previous version was saved',
  deleted: 'was deleted. A copy was saved',
  given: 'is a given file in this version of the course. A copy of your code was saved',
  renamed: undefined,
  cut: undefined,
};

function showStorage({ storage, download, showVersions }: StorageContext): void {
  const { problem } = storage;
  find('saved').textContent = problem ? 'Not saved' : 'Saved in this browser';
  find('saved').classList.toggle('red', problem !== undefined);
  if (!problem) return hideNotice('storage');
  showNotice('storage', {
    text: `${PROBLEMS[problem]} Download your work before you close this tab.`,
    isUrgent: true,
    isLasting: true,
    buttons: { Download: download, ...(problem === 'full' && { 'Free up space': showVersions }) },
  });
}

function showChangedSkeletons({ lab, work }: StorageContext): void {
  const changed = work.listChangedSkeletons(lab);
  if (changed.length === 0) return;
  const names = changed.map(({ path }) => path.split('/').at(-1)).join(', ');
  const differences = changed.flatMap(({ path, was, is }) => [
    html('h3', {}, path),
    createDiff(was, is),
  ]);
  const advice = html('p', {}, 'If your code needs one of these changes, make it yourself.');
  showNotice('skeletons', {
    text: `A course update changed the skeleton for ${names}. Your code was not modified.`,
    buttons: { 'Show what changed': () => openDialog('What changed', advice, ...differences) },
    onDismiss: () => changed.forEach((one) => work.acceptSkeleton(one)),
  });
}

export function watchStorage(context: StorageContext): void {
  const { storage, work, showVersions } = context;
  storage.onWrite = () => showStorage(context);
  work.onBackup = (path, reason) => {
    if (BACKUP_MESSAGES[reason] === undefined) return;
    const text = `${path.split('/').slice(2).join('/')} ${BACKUP_MESSAGES[reason]}.`;
    showNotice('kept', { text, buttons: { 'Earlier versions': showVersions } });
  };
  showStorage(context);
  work.setAsideGiven();
  showChangedSkeletons(context);
  addEventListener('storage', ({ key, oldValue, newValue }) => {
    if (key === null) work.refresh();
    else if (key.startsWith(KEY_PREFIX))
      work.receive(key.slice(KEY_PREFIX.length), oldValue ?? undefined, newValue ?? undefined);
  });
  for (const event of ['focus', 'pageshow']) addEventListener(event, () => work.refresh());
  addEventListener('beforeunload', (event) => {
    work.refresh();
    if (work.hasUnsaved()) event.preventDefault();
  });
}
