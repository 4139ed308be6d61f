import type { SafeStorage } from '../../storage/safe-storage.ts';
import { IS_WEBKIT } from '../grading/host/browser-engine.ts';
import type { PassingVersions } from '../work/passing-versions.ts';
import { find, html } from './elements.ts';

/** Holds the time of the last download, in milliseconds since 1970. */
const DOWNLOAD_KEY = 'downloaded';
const DAY_MS = 24 * 60 * 60 * 1000;

const REASON =
  'Safari can delete the code in this editor if you stay away for a week or more. ' +
  'Keep the zip: “Open zip” brings your code back.';

/** Protects the student's work from a browser that deletes the site's storage. */
export class StorageGuard {
  readonly #storage: SafeStorage;
  readonly #versions: PassingVersions;
  #hasRequested = false;

  constructor(storage: SafeStorage, versions: PassingVersions) {
    this.#storage = storage;
    this.#versions = versions;
  }

  /** Firefox asks the user for permission, so call this only when there is work to keep. */
  requestPersistence(): void {
    // The API needs a secure context. A refusal leaves the storage as it was.
    if (this.#hasRequested || !('storage' in navigator)) return;
    this.#hasRequested = true;
    navigator.storage.persist().catch(() => {});
  }

  /**
   * Makes a button or link that leads on from a pass also download the zip, if one is due.
   * @returns the control, followed by an explanation if it has changed
   */
  addDownload(control: HTMLElement): HTMLElement[] {
    if (!this.#isDownloadDue()) return [control];
    const label = html('span', { class: 'zip-due' }, ' (and download the zip)');
    control.append(label);
    control.addEventListener('click', () => control.contains(label) && find('download').click());
    // Leaving the page could cancel the download.
    if (control instanceof HTMLAnchorElement) control.target = '_blank';
    return [control, html('p', { class: 'zip-due' }, REASON)];
  }

  noteDownload(): void {
    for (const element of document.querySelectorAll('.zip-due')) element.remove();
    // This small write might succeed while storage is failing, and wrongly clear the warning.
    if (!this.#storage.problem) this.#storage.set(DOWNLOAD_KEY, String(Date.now()));
  }

  /** WebKit deletes the storage of a site that isn't visited, and may refuse to persist it. */
  #isDownloadDue(): boolean {
    const downloaded = Number(this.#storage.get(DOWNLOAD_KEY)) || 0;
    if (!IS_WEBKIT || Date.now() - downloaded < DAY_MS) return false;
    return this.#versions.list().some(({ steps, time }) => steps.length > 0 && time > downloaded);
  }
}
