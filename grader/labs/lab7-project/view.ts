/** Lab 7's run diagram. Students design the protocol, so cards show only disks and calls. */
import type { LabView } from '../../viewer/lab-view.ts';
import { createPlainView } from '../../viewer/plain-view.ts';
import { labels } from './story/labels.ts';

export const view: LabView = {
  ...createPlainView(labels),
  isRoutine: () => true,
  checks: { return: ['nothing-invented', 'linearizable', 'agreement'] },
};
