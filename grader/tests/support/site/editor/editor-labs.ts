/** Test fixtures: the editor's lab data, and an in-memory localStorage. */
import { addEditor, readCourse } from '../../../../site/course.ts';
import { readEditorData } from '../../../../site/editor/build/read-editor-data.ts';
import type { EditorLab } from '../../../../site/editor/editor-data.ts';
import { SafeStorage, type BrowserStorage } from '../../../../site/storage/safe-storage.ts';
import { Work } from '../../../../site/editor/work/work.ts';

const pages = readCourse().flatMap((chapter) => addEditor(chapter).pages);
export const DATA = await readEditorData(pages, false);
export const LAB1 = DATA.labs[0] as EditorLab;
export const CLIENT = 'labs/lab1-rpc/client.ts';
export const SERVER = 'labs/lab1-rpc/server.ts';

export class MemoryStorage implements BrowserStorage {
  readonly values = new Map<string, string>();
  /** The storage quota, in characters. */
  room = Infinity;

  get length(): number {
    return this.values.size;
  }

  key(index: number): string | null {
    return [...this.values.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.values.get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    const after = new Map([...this.values, [key, value]]);
    if ([...after.values()].join('').length > this.room)
      throw Object.assign(new Error('full'), { name: 'QuotaExceededError' });
    this.values.set(key, value);
  }

  removeItem(key: string): void {
    this.values.delete(key);
  }
}

export function openTab(memory = new MemoryStorage(), labs = DATA.labs) {
  const storage = new SafeStorage(() => memory);
  return { storage, work: new Work(storage, labs) };
}
