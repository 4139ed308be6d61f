import type { ViewerState } from '../run/viewer-state.ts';
import { CodePanel } from './code-panel.ts';
import { button, html } from './dom.ts';
import type { MemoryPanel } from './memory-panel.ts';
import type { PanelMemory } from './panel-memory.ts';
import { STATE_TITLE } from './state-panel.ts';

const TITLES = { code: 'Your code', memory: STATE_TITLE, cluster: 'Cluster and rules' } as const;
type Tab = keyof typeof TITLES;
const TABS = Object.keys(TITLES) as Tab[];

/** On a screen this wide, the code has a column of its own. See run-code.css. */
const WIDE = '(min-width: 1800px)';

/** The tabs next to the diagram: the student's code if it was recorded, memory, and the cluster. */
export class SidePanels {
  readonly element: HTMLElement;
  readonly #viewerState: ViewerState;
  readonly #code: CodePanel;
  readonly #memory: MemoryPanel;
  readonly #buttons = TABS.map((tab) =>
    button(TITLES[tab], () => this.choose(tab), { class: `${tab}-tab` }),
  );
  readonly #panels: PanelMemory;
  readonly #wide = matchMedia(WIDE);
  #chosen: Tab;
  /** What the code panel shows. It is redrawn only if one of these differs. */
  #codeInputs: readonly unknown[] = [];

  /** @param firstTab the tab to show until the reader has chosen one */
  constructor(
    viewerState: ViewerState,
    { cluster, memory }: { readonly cluster: HTMLElement; readonly memory: MemoryPanel },
    lab: string,
    panels: PanelMemory,
    firstTab: Tab,
  ) {
    this.#viewerState = viewerState;
    this.#panels = panels;
    this.#code = new CodePanel(lab);
    this.#memory = memory;
    this.#chosen = TABS.find((tab) => tab === panels.recall('state-tab')) ?? firstTab;
    const tabs = html('div', { class: 'tabs' }, ...this.#buttons);
    this.element = html(
      'div',
      { class: 'side' },
      tabs,
      this.#code.element,
      memory.element,
      cluster,
    );
    this.#wide.addEventListener('change', () => this.update());
  }

  /** The tabs that can be chosen for this run, on this screen. */
  get #tabs(): readonly Tab[] {
    if (!this.#viewerState.recording) return ['cluster', 'memory'];
    return this.#wide.matches ? ['memory', 'cluster'] : TABS;
  }

  get #shown(): Tab {
    const tabs = this.#tabs;
    return tabs.includes(this.#chosen) ? this.#chosen : (tabs[0] ?? 'cluster');
  }

  showNextTab(): void {
    const tabs = this.#tabs;
    this.choose(tabs[(tabs.indexOf(this.#shown) + 1) % tabs.length] ?? 'cluster');
  }

  choose(tab: Tab): void {
    this.#chosen = tab;
    this.#panels.remember('state-tab', tab);
    this.update();
  }

  update(): void {
    const { recording, run, row, found } = this.#viewerState;
    const shown = this.#shown;
    this.element.className = `side shows-${shown}${recording ? ' has-code' : ''}`;
    for (const [i, tab] of TABS.entries())
      this.#buttons[i]?.setAttribute('aria-pressed', String(tab === shown));
    if (shown === 'memory') this.#memory.update();

    // A hidden panel can't scroll to a line, so it is drawn again when it appears.
    const inputs = [run, row, found, shown === 'code'];
    if (inputs.every((input, i) => input === this.#codeInputs[i])) return;
    this.#codeInputs = inputs;
    const code = this.#viewerState.code;
    if (recording && code) this.#code.show(recording, code);
  }
}
