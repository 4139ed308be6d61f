import type { EditorLab, Files } from '../editor-data.ts';
import type { EditorContext } from '../text/commands.ts';
import { hashProgramFiles, readProgram } from '../work/passes.ts';
import type { SafeStorage } from '../../storage/safe-storage.ts';
import { ViewSettings } from '../work/view-settings.ts';
import type { Work } from '../work/work.ts';

/**
 * Chooses the files that make up the student's program. "Use the reference" leaves out their
 * earlier labs, which changes the hash and makes the grader use the reference solutions.
 */
export class ProgramFiles {
  /** Whether the latest request asked for the reference solutions, overriding the checkbox. */
  isReferenceForced = false;
  onChoice = (): void => {};
  readonly #place: EditorContext;
  readonly #storage: SafeStorage;
  readonly #work: Work;
  readonly #referenceBox = document.querySelector<HTMLInputElement>('#on-reference');

  constructor(place: EditorContext, storage: SafeStorage, work: Work) {
    this.#place = place;
    this.#storage = storage;
    this.#work = work;
    this.#referenceBox?.addEventListener('change', () => {
      this.isReferenceForced = false;
      this.onChoice();
    });
  }

  /** Reads the code that a lab's progress refers to. */
  read(lab: EditorLab = this.#place.lab): Files {
    const isOnReference =
      lab.id === this.#place.lab.id
        ? this.#referenceBox?.checked
        : new ViewSettings(this.#storage, lab.id).recall('on-reference') === 'true';
    return isOnReference ? this.#work.readLab(lab) : readProgram(this.#work, lab, this.#place.labs);
  }

  readToGrade(): Files {
    return this.isReferenceForced ? this.#work.readLab(this.#place.lab) : this.read();
  }

  hash(files: Files): string {
    return hashProgramFiles(files, this.#place.labs);
  }

  /** Whether the code with this hash is what would be graded now. */
  isCurrent(codeHash: string): boolean {
    return codeHash === this.hash(this.readToGrade());
  }

  /** Whether the code with this hash leaves out earlier labs that the student has worked on. */
  isBaseForced(codeHash: string): boolean {
    return codeHash !== this.hash(readProgram(this.#work, this.#place.lab, this.#place.labs));
  }
}
