/** The "Earlier versions" dialog, and the diff view that is also used for updated skeletons. */
import { structuredPatch } from 'diff';
import type { EditorLab, Files } from '../editor-data.ts';
import type { PassingVersion, PassingVersions } from '../work/passing-versions.ts';
import { folderOf, type EarlierVersion, type Work } from '../work/work.ts';
import { button, html, openDialog } from './elements.ts';
import { guardButton } from './guard-button.ts';

const REASONS: Readonly<Record<string, string>> = {
  tab: 'before another tab changed it',
  replaced: 'before it was replaced',
  deleted: 'before it was deleted',
  renamed: 'before it was renamed',
  cut: 'before much of it was deleted',
  given: 'before the course made it a given file',
};
const LINE_CLASSES: Readonly<Record<string, string>> = { '+': 'green', '-': 'red' };

/** Beyond this limit, show the whole new text, because computing the diff would freeze the page. */
const MAX_CHANGED_LINES = 1000;

export function createDiff(was: string, is: string): HTMLElement {
  const options = { context: 2, maxEditLength: MAX_CHANGED_LINES };
  const hunks = structuredPatch('', '', was, is, '', '', options)?.hunks;
  const lines = hunks?.flatMap((hunk) => [`line ${hunk.newStart}:`, ...hunk.lines]);
  const rows = lines
    ?.filter((line) => !line.startsWith('\\'))
    .map((line) => html('span', { class: LINE_CLASSES[line.charAt(0)] }, `${line}\n`));
  return html('pre', { tabindex: 0 }, ...(rows ?? [is]));
}

/** Shows each file that differs, under a heading that ends with its name. */
export const createDiffs = (from: Files, to: Files, heading: string): HTMLElement[] =>
  Object.keys({ ...from, ...to })
    .filter((path) => from[path] !== to[path])
    .flatMap((path) => [
      html('h3', {}, `${heading} ${path.slice(5)}`),
      createDiff(from[path] ?? '', to[path] ?? ''),
    ]);

const formatTime = (time: number): string =>
  new Date(time).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' });

function createVersion(version: EarlierVersion, work: Work, onRestore: () => void): HTMLElement {
  const { path, time, reason, text } = version;
  const words = ` ${formatTime(time)}, ${REASONS[reason] ?? 'kept'}`;
  const item = html('details', {}, html('summary', {}, html('b', {}, path.slice(5)), words));
  const restore = (): void => {
    work.replace({ [path]: text });
    onRestore();
  };
  const forget = (): void => {
    work.forgetEarlier(version);
    item.remove();
  };
  item.append(
    html('pre', { tabindex: 0 }, text),
    ...(work.isGiven(path) ? [] : [guardButton(button('Restore this version', restore))]),
    ' ',
    guardButton(button('Delete permanently', forget)),
  );
  return item;
}

export type VersionsContext = {
  readonly lab: EditorLab;
  readonly labs: readonly EditorLab[];
  readonly work: Work;
  readonly passingVersions: PassingVersions;
  /** Called after a single file has been restored. */
  readonly onRestore: (path: string) => void;
  readonly restoreVersion: (version: PassingVersion) => void;
};

function createPassingVersion(
  version: PassingVersion,
  context: VersionsContext,
  close: () => void,
): HTMLElement {
  const { lab, work, passingVersions, restoreVersion } = context;
  const { steps, replaced, time } = version;
  const answer = passingVersions.findAnswer(version);
  const title = [
    ...(answer ? [html('b', {}, `The code of answer ${answer} `)] : []),
    ...(replaced ? [html('b', {}, `Your code before answer ${replaced.answer} `)] : []),
    ...(steps.length > 0 ? [html('b', { class: 'green' }, `✓ Passed ${steps.join(', ')} `)] : []),
  ];
  const item = html('details', {}, html('summary', {}, ...title, formatTime(time)));
  const restore = (): void => {
    close();
    restoreVersion(version);
  };
  const forget = (): void => {
    passingVersions.forget(version);
    item.remove();
  };
  const fill = (): void => {
    const changes = createDiffs(work.readLab(lab), version.files, 'What restoring would change in');
    item.append(
      ...(changes.length > 0
        ? [...changes, guardButton(button('Restore these files', restore)), ' ']
        : [html('p', {}, 'This is your current code.')]),
      guardButton(button('Delete permanently', forget)),
    );
  };
  // Compute the diff on demand, since diffing every version at once would freeze the page.
  item.addEventListener('toggle', fill, { once: true });
  return item;
}

export function showEarlierVersions(context: VersionsContext): void {
  const { lab, labs, work, passingVersions, onRestore } = context;
  const close = (): void => dialog.close();
  const passed = passingVersions
    .list()
    .filter((version) => version.lab === lab.id)
    .map((version) => ({ ...version, item: createPassingVersion(version, context, close) }));
  // A lab that this site omits has no editor of its own, so its files are listed everywhere.
  const isElsewhere = ({ path }: EarlierVersion): boolean =>
    labs.some((other) => other.id !== lab.id && path.startsWith(folderOf(other)));
  const lost = work
    .listEarlier()
    .filter((version) => !isElsewhere(version))
    .map((version) => ({
      ...version,
      item: createVersion(version, work, () => {
        close();
        onRestore(version.path);
      }),
    }));
  const items = [...passed, ...lost].toSorted((a, b) => b.time - a.time).map(({ item }) => item);
  const text =
    'A copy of your code is saved here when a step passes, ' +
    'and before a large part of a file is deleted or replaced.' +
    (items.length === 0 ? ' There are no saved versions yet.' : '');
  const dialog = openDialog('Earlier versions', html('p', {}, text), ...items);
  items[0]?.setAttribute('open', '');
}
