/** Type errors, autocompletion and hover information, provided by a lazily loaded worker. */
import {
  autocompletion,
  insertCompletionText,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import { linter, lintGutter, type Diagnostic } from '@codemirror/lint';
import { StateEffect, type Extension } from '@codemirror/state';
import { EditorView, hoverTooltip, keymap, type Tooltip } from '@codemirror/view';
import type { SourceError } from '../../../util/source-error.ts';
import { toTypeErrors } from '../../../practice/debug/type-diagnostics.ts';
import type { Files } from '../editor-data.ts';
import type { QueryResults, TypeQuery, Suggestion } from '../types/type-queries.ts';
import { html, loadScript, openDialog } from './elements.ts';
import { ErrorCount } from './error-count.ts';
import { createSignatureTip } from './signature-tip.ts';

const CHECK_AGAIN = StateEffect.define();

const createTypeBox = (type: string, comment: string): HTMLElement =>
  html('div', { class: 'type' }, html('code', {}, type), comment);

export class TypeHelp {
  /** Called to open a file at a line. Returns false if the editor doesn't have the file. */
  onJump = (_path: string, _line: number, _column?: number): boolean => false;
  onReady = (): void => {};
  readonly #entry: string;
  readonly #readFiles: () => Files;
  readonly #count = new ErrorCount(({ file, line, column }) => this.onJump(file, line, column));
  #worker: Worker | undefined;
  #loading: Promise<void> | undefined;

  /** @param entry the path of the lab's `index.ts` */
  constructor(entry: string, readFiles: () => Files) {
    this.#entry = entry;
    this.#readFiles = readFiles;
  }

  /** Loads the compiler on demand, because it is over twice the size of the rest of the editor. */
  load(): Promise<void> {
    return (this.#loading ??= this.#start());
  }

  checkAgain(view: EditorView): void {
    view.dispatch({ effects: CHECK_AGAIN.of(null) });
  }

  /** Returns the type errors in the files that the lab's program imports, given these contents. */
  async findErrors(files: Files): Promise<SourceError[]> {
    const all = { ...this.#readFiles(), ...files };
    await this.load();
    const diagnostics = await this.#ask('diagnostics', this.#entry, 0, undefined, all);
    return toTypeErrors(diagnostics ?? [], (file) => all[file] ?? '');
  }

  /** @returns undefined if the compiler couldn't be loaded, or failed */
  async format(path: string, text: string): Promise<QueryResults['format'] | undefined> {
    await this.load();
    return this.#ask('format', path, 0, undefined, { ...this.#readFiles(), [path]: text });
  }

  createExtension(path: string): Extension {
    return [
      lintGutter(),
      linter((view) => this.#check(path, view), {
        delay: 500,
        needsRefresh: ({ transactions }) =>
          transactions.some(({ effects }) => effects.some((one) => one.is(CHECK_AGAIN))),
      }),
      autocompletion({ override: [(context) => this.#complete(path, context)], icons: false }),
      hoverTooltip((_, at) => this.#describe(path, at)),
      createSignatureTip((at) => this.#ask('signature', path, at)),
      keymap.of([
        {
          key: 'F12',
          run: ({ state }) => (void this.#jump(path, state.selection.main.head), true),
        },
      ]),
      EditorView.domEventHandlers({
        mousedown: (event, view) => {
          const at = event.ctrlKey || event.metaKey ? view.posAtCoords(event) : null;
          if (at !== null) void this.#jump(path, at);
          return at !== null;
        },
      }),
    ];
  }

  async #start(): Promise<void> {
    this.#count.say('Loading the type checker…');
    try {
      // A page opened from `file:` can start a worker only from a blob.
      const program = await loadScript<() => void>('editor-types');
      const source = new Blob([`(${String(program)})()`], { type: 'text/javascript' });
      this.#worker = new Worker(URL.createObjectURL(source));
      this.#worker.addEventListener('error', () => this.#giveUp());
      this.onReady();
    } catch {
      this.#giveUp();
    }
  }

  #giveUp(): void {
    this.#count.say('Could not load the type checker');
    this.#worker?.terminate();
    this.#worker = this.#loading = undefined;
  }

  #ask<K extends keyof QueryResults>(
    kind: K,
    path: string,
    at = 0,
    chosen?: Suggestion,
    files = this.#readFiles(),
  ): Promise<QueryResults[K] | undefined> {
    return new Promise((resolve) => {
      if (!this.#worker) return resolve(undefined);
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }: MessageEvent<QueryResults[K]>) => {
        port1.close();
        resolve(data);
      };
      const query: TypeQuery = { kind, path, at, chosen, files };
      this.#worker.postMessage(query, [port2]);
    });
  }

  async #check(path: string, view: EditorView): Promise<Diagnostic[]> {
    const { doc } = view.state;
    const [problems, labErrors] = await Promise.all([
      this.#ask('problems', path),
      this.#ask('labErrors', this.#entry),
    ]);
    if (!problems || view.state.doc !== doc) return [];
    if (labErrors) this.#count.show(labErrors);
    return problems.map(({ from, to, message }) => ({
      from: Math.min(from, doc.length),
      to: Math.min(to, doc.length),
      message,
      severity: 'error',
    }));
  }

  async #complete(path: string, context: CompletionContext): Promise<CompletionResult | null> {
    if (context.explicit) await this.load();
    else if (!context.matchBefore(/[\w$#.]$/)) return null;
    const suggestions = (await this.#ask('suggestions', path, context.pos)) ?? [];
    return {
      from: context.matchBefore(/[\w$#]*$/)?.from ?? context.pos,
      options: suggestions.map((one) => this.#offer(path, context.pos, one)),
      validFor: /^[\w$#]*$/,
    };
  }

  #offer(path: string, at: number, suggestion: Suggestion): Completion {
    const { label, kind, rank, module } = suggestion;
    const info = async (): Promise<HTMLElement | null> => {
      const details = await this.#ask('details', path, at, suggestion);
      return details ? createTypeBox(details.type, details.comment) : null;
    };
    const addImport = (view: EditorView, _: Completion, from: number, to: number): void => {
      // Query before inserting the name. The returned edits are relative to the original text.
      const asked = this.#ask('details', path, to, suggestion);
      const insertion = view.state.update(insertCompletionText(view.state, label, from, to));
      view.dispatch(insertion);
      const before = insertion.state.sliceDoc(0, from);
      const edit = (details: QueryResults['details']): void => {
        const edits = details?.edits ?? [];
        if (view.state.sliceDoc(0, from) === before && edits.every((one) => one.to <= from))
          view.dispatch({ changes: edits });
      };
      void asked.then(edit);
    };
    const shown = { label, boost: -rank, info };
    return module === undefined
      ? { ...shown, detail: kind }
      : { ...shown, detail: `import from ${module}`, apply: addImport };
  }

  /** Jumps to a definition, or shows it in a dialog if its file isn't available in the editor. */
  async #jump(path: string, at: number): Promise<void> {
    await this.load();
    const found = await this.#ask('definition', path, at);
    if (!found || this.onJump(found.path, found.line)) return;
    openDialog(`${found.path}:${found.line}`, html('pre', { tabindex: 0 }, found.text));
  }

  async #describe(path: string, at: number): Promise<Tooltip | null> {
    const found = await this.#ask('description', path, at);
    if (!found) return null;
    const { from, to, type, comment } = found;
    const dom = createTypeBox(type, comment);
    return { pos: from, end: to, above: true, create: () => ({ dom }) };
  }
}
