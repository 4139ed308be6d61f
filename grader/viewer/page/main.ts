import type { LabView } from '../lab-view.ts';
import { unpackDocument, type PackedDocument } from '../packed-document.ts';
import type { RunDocument } from '../run-document.ts';
import { RunViewer } from './run-viewer.ts';

/** Decodes the runs embedded in this page. */
async function readDocument(): Promise<RunDocument> {
  const text = atob(document.getElementById('run')?.textContent ?? '');
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return unpackDocument((await new Response(stream).json()) as PackedDocument);
}

export async function openRunPage(view: LabView): Promise<void> {
  const viewer = new RunViewer(await readDocument(), view);
  document.body.append(viewer.element);
  viewer.open();
  document.documentElement.dataset['ready'] = 'true';
}
