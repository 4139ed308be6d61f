/** Shows what a crash lost: a node's variables before it, beside those after the restart. */
import { previewBoth } from '../../engine/parent/memory/describe-change.ts';
import { previewCopy } from '../../engine/parent/memory/preview-copy.ts';
import { escapeControlChars } from '../../util/escape-control-chars.ts';
import { compareRestart, type ComparedVariable } from '../run/compare-restart.ts';
import type { Restart } from '../run/memory-history.ts';
import { createPath, type FollowVariable } from './change-list.ts';
import { html } from './dom.ts';
import { rememberFold, type PanelMemory } from './panel-memory.ts';

function previewValues({ before, after }: ComparedVariable): readonly string[] {
  if (before && after) return previewBoth(before, after);
  return [before, after].map((value) => (value ? previewCopy(value) : '(none)'));
}

export function createRestartTable(
  restart: Restart,
  follow: FollowVariable,
  panels: PanelMemory,
): HTMLElement {
  const { node, at } = restart;
  const createTable = (variables: readonly ComparedVariable[]): HTMLElement => {
    const titles = ['variable', 'before the crash', 'after the restart'];
    const rows = variables.map((variable) =>
      html(
        'tr',
        {},
        html('th', { scope: 'row' }, createPath(node, variable.path, follow)),
        ...previewValues(variable).map((text) => html('td', {}, escapeControlChars(text))),
      ),
    );
    const head = html('tr', {}, ...titles.map((title) => html('th', { scope: 'col' }, title)));
    return html('table', {}, head, ...rows);
  };
  const createFold = (name: string, title: string, variables: readonly ComparedVariable[]) => {
    const summary = html('summary', {}, `${title} (${variables.length})`);
    const fold = html('details', {}, summary, createTable(variables));
    return variables.length > 0 ? rememberFold(fold, name, panels) : '';
  };

  const { changed, same, calls } = compareRestart(restart);
  const none = html('p', { class: 'none' }, 'Every variable came back with the same value.');
  return html(
    'div',
    { class: 'restart' },
    html('h2', {}, `What ${node}’s crash lost (it restarts at ${at.toFixed(1)} ms)`),
    changed.length > 0 ? createTable(changed) : none,
    createFold('restart-calls', 'Variables of waiting calls that differ', calls),
    createFold('restart-same', 'Variables that came back the same', same),
  );
}
