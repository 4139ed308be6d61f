/** The script for the iframe that contains the run viewer. */
import type { LabView } from '../../../viewer/lab-view.ts';
import { RunViewer } from '../../../viewer/page/run-viewer.ts';
import type { RunFrame } from './run-pane.ts';

export function exposeViewer(view: LabView): void {
  (window as RunFrame).showRun = (shown, isExplained, embedding) => {
    const viewer = new RunViewer(structuredClone(shown), view, embedding);
    viewer.element.classList.toggle('explained', isExplained);
    document.body.append(viewer.element);
    viewer.open();
  };
}
