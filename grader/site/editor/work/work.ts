/**
 * Stores the student's files. Each file is saved as plain text under its own key, so two tabs
 * conflict only if they edit the same file, and any version of the site can read the data.
 */
import type { EditorLab, Files } from '../editor-data.ts';
import type { SafeStorage } from '../../storage/safe-storage.ts';

/** A lab's files before and after a replacement. */
export type Replacement = { readonly lab: EditorLab; readonly was: Files; readonly is: Files };

export type BackupReason = 'tab' | 'replaced' | 'deleted' | 'renamed' | 'given' | 'cut';

/** A file backup. Only `cut` backups (made before a large deletion) expire automatically. */
export type EarlierVersion = {
  readonly id: string;
  readonly path: string;
  readonly time: number;
  readonly reason: string;
  readonly text: string;
};

/** A skeleton that a course update changed after the student started editing the file. */
export type ChangedSkeleton = { readonly path: string; readonly was: string; readonly is: string };

const [FILE, SKELETON, EARLIER, START] = ['file:', 'skeleton:', 'earlier:', 'start:'];

export const folderOf = ({ folder }: Pick<EditorLab, 'folder'>): string => `labs/${folder}/`;

/** The number of backups to keep for large deletions. */
const MAX_DELETION_BACKUPS = 20;
/** A deletion is large if it removes at least this many characters, or half of the file. */
const MIN_DELETED_CHARS = 300;

function isLargeDeletion(was: string, is: string): boolean {
  const listLines = (text: string): string[] => text.split('\n').map((line) => line.trim());
  const left = new Set(listLines(is));
  const gone = listLines(was).filter((line) => line !== '' && !left.has(line));
  // An edited line also appears in `gone`. So unless several lines are gone, check how much shorter
  // the file became instead.
  if (gone.length < 2) return was.length - is.length >= MIN_DELETED_CHARS;
  return gone.join('').length >= Math.min(MIN_DELETED_CHARS, listLines(was).join('').length / 2);
}

export class Work {
  /** Called when a file is changed, added or removed. */
  onChange = (_path: string): void => {};
  onBackup = (_path: string, _reason: BackupReason): void => {};
  /** Called once for each lab in which this tab has replaced or deleted files, not edited them. */
  onReplace = (_replacement: Replacement): void => {};
  readonly #storage: SafeStorage;
  readonly #labs: readonly EditorLab[];
  readonly #skeletons: Files;
  readonly #given: Files;
  /** This tab's cached copy of the stored files. */
  readonly #texts = new Map<string, string>();
  /** The files whose last change was made in this tab. */
  readonly #own = new Set<string>();
  /** The replacements that this tab has made, oldest first. */
  readonly #replacements: Replacement[] = [];

  constructor(storage: SafeStorage, labs: readonly EditorLab[], harness: Files = {}) {
    this.#storage = storage;
    this.#labs = labs;
    this.#skeletons = Object.assign({}, ...labs.map((lab) => lab.skeletons)) as Files;
    this.#given = Object.assign({}, harness, ...labs.map((lab) => lab.given)) as Files;
    for (const path of storage.list(FILE)) this.#texts.set(path, storage.get(FILE + path) ?? '');
  }

  isGiven(path: string): boolean {
    return Object.hasOwn(this.#given, path);
  }

  findSkeleton(path: string): string | undefined {
    return this.#skeletons[path];
  }

  /**
   * Whether the student has changed a file. Unedited files pick up course updates automatically.
   */
  isEdited(path: string): boolean {
    const text = this.#texts.get(path);
    if (text === undefined || this.isGiven(path) || text === this.#skeletons[path]) return false;
    return text !== this.#storage.get(SKELETON + path);
  }

  /** Whether a file's last change was made in this tab. */
  isChangedHere(path: string): boolean {
    return this.#own.has(path);
  }

  read(path: string): string | undefined {
    if (this.isEdited(path)) return this.#texts.get(path);
    return this.#given[path] ?? this.#skeletons[path];
  }

  /** Returns a lab's editable files: first the assigned ones, then any that the student added. */
  readLab(lab: EditorLab): Files {
    const added = [...this.#texts.keys()].filter(
      (path) => path.startsWith(folderOf(lab)) && this.isEdited(path),
    );
    const paths = [...Object.keys(lab.skeletons), ...added.toSorted()];
    return Object.fromEntries(paths.map((path) => [path, this.read(path) ?? '']));
  }

  /** Lists all edited files, including those in labs that this site omits. */
  listEdited(): string[] {
    return [...this.#texts.keys()].filter((path) => this.isEdited(path)).toSorted();
  }

  /** Saves what the student has typed. */
  write(path: string, text: string): void {
    this.#backUpOtherTabEdit(path);
    if (this.isEdited(path) && isLargeDeletion(this.read(path) ?? '', text))
      this.#backUpBeforeDeletion(path);
    const skeleton = this.#skeletons[path];
    if (skeleton !== undefined && (!this.isEdited(path) || text === skeleton))
      this.#storage.set(SKELETON + path, skeleton);
    this.#store(path, text);
  }

  /**
   * Imports starter code saved by another page, but never overwrites a file that has been edited.
   */
  importStarterCode(): void {
    for (const path of this.#storage.list(START)) {
      const text = this.#storage.get(START + path) ?? '';
      this.#storage.free(START + path);
      if (path in this.#skeletons && !this.isEdited(path)) this.write(path, text);
    }
  }

  /** Replaces files, and deletes those whose text is undefined. Edits are backed up first. */
  replace(texts: Readonly<Record<string, string | undefined>>): void {
    const before = this.#labs
      .filter((lab) => Object.keys(texts).some((path) => path.startsWith(folderOf(lab))))
      .map((lab) => ({ lab, was: this.readLab(lab) }));
    for (const [path, text] of Object.entries(texts)) {
      if (text === undefined) this.#remove(path, 'deleted');
      else if (text !== this.read(path) && !this.isGiven(path)) this.#overwrite(path, text);
    }
    for (const { lab, was } of before) {
      const replacement = { lab, was, is: this.readLab(lab) };
      this.#replacements.push(replacement);
      this.onReplace(replacement);
    }
  }

  /**
   * Puts back the text that a file had before it was replaced, along with the other files that were
   * replaced at the same time. Otherwise, the lab would be a mix of two programs.
   */
  undoReplacement(path: string, text: string): void {
    const replacement = this.#replacements.findLast(
      ({ was, is }) => was[path] === text && is[path] === this.read(path),
    );
    if (!replacement) return this.replace({ [path]: text });
    const { was, is } = replacement;
    const changed = Object.keys({ ...was, ...is }).filter((one) => was[one] !== is[one]);
    this.replace(Object.fromEntries(changed.map((one) => [one, was[one]])));
  }

  /** Replaces a lab's files. Any file that the student added is deleted unless it's in `files`. */
  replaceLab(lab: EditorLab, files: Files): void {
    const added = Object.keys(this.readLab(lab)).filter((path) => !(path in lab.skeletons));
    this.replace({ ...Object.fromEntries(added.map((path) => [path, undefined])), ...files });
  }

  rename(from: string, to: string): void {
    this.write(to, this.read(from) ?? '');
    this.#remove(from, 'renamed');
  }

  #overwrite(path: string, text: string): void {
    if (this.isEdited(path)) this.#backUp(path, this.#texts.get(path), 'replaced');
    this.write(path, text);
  }

  #remove(path: string, reason: BackupReason): void {
    this.#backUpOtherTabEdit(path);
    this.#backUp(path, this.#texts.get(path), reason);
    this.#store(path, undefined);
  }

  /** Backs up and removes edited files that a course update made read-only. Returns their paths. */
  setAsideGiven(): string[] {
    const paths = [...this.#texts].flatMap(([path, text]) =>
      this.isGiven(path) && text !== this.#storage.get(SKELETON + path) ? [path] : [],
    );
    for (const path of paths) this.#remove(path, 'given');
    return paths;
  }

  listChangedSkeletons(lab: EditorLab): ChangedSkeleton[] {
    return Object.entries(lab.skeletons).flatMap(([path, is]) => {
      const was = this.#storage.get(SKELETON + path) ?? '';
      return this.isEdited(path) && was !== is ? [{ path, was, is }] : [];
    });
  }

  acceptSkeleton({ path, is }: ChangedSkeleton): void {
    if (this.isEdited(path)) this.#storage.set(SKELETON + path, is);
  }

  /** Lists the backups, newest first. */
  listEarlier(): EarlierVersion[] {
    const versions = this.#storage.list(EARLIER).map((id) => {
      const [, time = '0', reason = '', path = id] = /^(\d+) \S+ (\S+) (.*)$/s.exec(id) ?? [];
      return { id, path, time: Number(time), reason, text: this.#storage.get(EARLIER + id) ?? '' };
    });
    return versions.toSorted((a, b) => b.time - a.time);
  }

  forgetEarlier({ id }: EarlierVersion): void {
    this.#storage.free(EARLIER + id);
  }

  /** Whether closing the tab now would lose an edit or a backup. */
  hasUnsaved(): boolean {
    return this.#storage
      .listUnsaved()
      .some((key) => [FILE, EARLIER].some((p) => key.startsWith(p)));
  }

  /** Handles a `storage` event for a key that another tab changed. */
  receive(key: string, before: string | undefined, after: string | undefined): void {
    if (!key.startsWith(FILE)) return;
    const path = key.slice(FILE.length);
    const mine = this.#texts.get(path);
    if (this.#own.has(path) && before !== mine) {
      // Both tabs wrote the file concurrently. Back up each version that isn't the stored one.
      this.#storage.cancel(key);
      const stored = this.#storage.get(key);
      for (const text of [mine, after]) if (text !== stored) this.#backUp(path, text, 'tab');
    }
    this.#adopt(path);
  }

  /**
   * Resyncs with storage, restoring files that have vanished from it. A suspended tab can miss
   * other tabs' writes, and the browser can clear the storage without sending an event.
   */
  refresh(): void {
    for (const path of new Set([...this.#texts.keys(), ...this.#storage.list(FILE)])) {
      const mine = this.#texts.get(path);
      const isGone = this.#storage.get(FILE + path) === undefined;
      if (isGone && mine && !this.#isBackedUp(path, mine)) this.#restore(path, mine);
      else this.#adopt(path);
    }
    this.#storage.flush();
  }

  #restore(path: string, text: string): void {
    this.#storage.set(SKELETON + path, this.#skeletons[path]);
    this.#storage.set(FILE + path, text);
  }

  #adopt(path: string): void {
    const stored = this.#storage.get(FILE + path);
    if (stored === this.#texts.get(path)) return;
    this.#own.delete(path);
    if (stored === undefined) this.#texts.delete(path);
    else this.#texts.set(path, stored);
    this.onChange(path);
  }

  #store(path: string, text: string | undefined): void {
    this.#own.add(path);
    if (text === undefined) this.#texts.delete(path);
    else this.#texts.set(path, text);
    this.#storage.set(FILE + path, text);
    if (text === undefined) this.#storage.set(SKELETON + path, undefined);
    this.onChange(path);
  }

  /** Backs up the stored version if another tab has changed it since this tab last read it. */
  #backUpOtherTabEdit(path: string): void {
    const stored = this.#storage.get(FILE + path);
    if (stored !== this.#texts.get(path)) this.#backUp(path, stored, 'tab');
  }

  #backUpBeforeDeletion(path: string): void {
    const cuts = this.listEarlier().filter(({ reason }) => reason === 'cut');
    for (const old of cuts.slice(MAX_DELETION_BACKUPS - 1)) this.forgetEarlier(old);
    this.#backUp(path, this.#texts.get(path), 'cut');
  }

  /**
   * Whether this text is already backed up. Backups with the reason `cut` expire, so they don't
   * count when a permanent backup is needed.
   */
  #isBackedUp(path: string, text: string, reason?: BackupReason): boolean {
    return this.listEarlier().some(
      (one) => one.path === path && one.text === text && (one.reason !== 'cut' || reason === 'cut'),
    );
  }

  #backUp(path: string, text: string | undefined, reason: BackupReason): void {
    if (!text || this.#isBackedUp(path, text, reason)) return;
    const unique = Math.random().toString(36).slice(2, 8);
    this.#storage.set(`${EARLIER}${Date.now()} ${unique} ${reason} ${path}`, text);
    this.onBackup(path, reason);
  }
}
