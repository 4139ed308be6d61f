import type { EditorLab, Files } from '../editor-data.ts';
import { findNameProblem } from '../work/file-names.ts';
import { folderOf, type Work } from '../work/work.ts';
import type { CodePane } from './code-pane.ts';
import { button, find, html, onClick, openDialog } from './elements.ts';
import { guardButton } from './guard-button.ts';
import { showNotice } from './notices.ts';

/** The file tabs, and the controls for adding, renaming, deleting and resetting files. */
export class FileBar {
  readonly #lab: EditorLab;
  readonly #work: Work;
  readonly #code: CodePane;
  readonly #given = find<HTMLSelectElement>('given');
  #drawn = '';

  constructor(lab: EditorLab, harness: Files, work: Work, code: CodePane) {
    this.#lab = lab;
    this.#work = work;
    this.#code = code;
    for (const path of Object.keys({ ...lab.given, ...harness }))
      this.#given.append(html('option', { value: path }, this.nameFile(path)));
    this.#given.addEventListener('change', () => code.open(this.#given.value));
    onClick('add', () => this.#askName('Add a file', (path) => work.write(path, '')));
    onClick('rename', () =>
      this.#askName('Rename the file', (path) => work.rename(code.path, path)),
    );
    onClick('delete', () => work.replace({ [code.path]: undefined }));
    onClick('reset', () => this.#reset());
    for (const id of ['rename', 'delete', 'reset']) guardButton(find(id));
  }

  #reset(): void {
    const { path, view } = this.#code;
    this.#work.replace({ [path]: this.#work.findSkeleton(path) ?? '' });
    view.focus();
    const text = `${this.nameFile(path)} was reset to its skeleton. To undo, press Ctrl+Z (⌘Z).`;
    showNotice('kept', { text, buttons: { 'Earlier versions': () => find('versions').click() } });
  }

  /** Returns a display name: `client.ts` for this lab's file, `lab3-raft/log.ts` for another's. */
  nameFile(path: string): string {
    return path.replace(folderOf(this.#lab), '').replace(/^labs\//, '');
  }

  draw(): void {
    const { path: open } = this.#code;
    const isGiven = this.#work.isGiven(open);
    const isAdded = !isGiven && this.#work.findSkeleton(open) === undefined;
    const isListed = [...this.#given.options].some(({ value }) => value === open);
    const own = Object.keys(this.#work.readLab(this.#lab));
    // A link in a report may have opened a file from an earlier lab, so give that file a tab too.
    const paths = own.includes(open) || isListed ? own : [...own, open];
    if (paths.join() !== this.#drawn)
      find('tabs').replaceChildren(
        ...paths.map((path) =>
          button(this.nameFile(path), () => this.#code.open(path), { value: path }),
        ),
      );
    this.#drawn = paths.join();
    for (const tab of find('tabs').querySelectorAll('button'))
      tab.ariaPressed = String(tab.value === open);
    this.#given.value = isListed ? open : '';
    this.#given.classList.toggle('chosen', isListed);
    find('code').classList.toggle('given', isGiven);
    find('file').textContent = isGiven ? `${open} is a given file (read-only)` : open;
    find('rename').hidden = find('delete').hidden = !isAdded || !own.includes(open);
    find('reset').hidden = isAdded || !this.#work.isEdited(open);
  }

  #askName(title: string, create: (path: string) => void): void {
    const folder = folderOf(this.#lab);
    const input = html('input', {
      placeholder: 'timers.ts',
      autocomplete: 'off',
      spellcheck: 'false',
    });
    const problem = html('p', { class: 'red', role: 'alert' });
    const submit = html('button', { class: 'primary' }, title);
    const form = html('form', {}, html('label', {}, folder, input), submit, problem);
    const dialog = openDialog(title, form);
    input.focus();
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      const name = input.value.trim().normalize();
      const files = { ...this.#lab.given, ...this.#work.readLab(this.#lab) };
      const taken = Object.keys(files).map((path) => this.nameFile(path));
      problem.textContent = findNameProblem(name, taken) ?? '';
      if (problem.textContent !== '') return;
      dialog.close();
      create(folder + name);
      this.#code.goTo(folder + name);
    });
  }
}
