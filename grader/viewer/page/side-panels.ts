import type { Recording } from '../../engine/protocol/recording.ts';
import { findRowCode } from '../run/row-code.ts';
import type { RunModel } from '../run/run-model.ts';
import { CodePanel } from './code-panel.ts';
import { button, html } from './dom.ts';
import type { PanelMemory } from './panel-memory.ts';

/** The panels next to the diagram: the cluster state and, if recorded, the student's code. */
export class SidePanels {
  readonly element: HTMLElement;
  readonly #code: CodePanel;
  readonly #codeTab = button('Your code', () => this.#choose(true));
  readonly #clusterTab = button('Cluster and rules', () => this.#choose(false));
  readonly #panels: PanelMemory | undefined;
  #isCodeChosen = true;
  #shown: { readonly run: RunModel; readonly row: number } | undefined;

  /** @param panels given in the editor, which already shows the code, so the cluster comes first */
  constructor(cluster: HTMLElement, lab: string, panels: PanelMemory | undefined) {
    this.#panels = panels;
    this.#code = new CodePanel(lab);
    const tabs = html('div', { class: 'tabs' }, this.#codeTab, this.#clusterTab);
    this.element = html('div', { class: 'side' }, tabs, this.#code.element, cluster);
    this.#showTab(!panels || panels.recall('state-tab') === 'code');
  }

  /** Switches tabs. Only wide screens show both panels at once. */
  toggle(): void {
    this.#choose(!this.#isCodeChosen);
  }

  #choose(isCode: boolean): void {
    this.#panels?.remember('state-tab', isCode ? 'code' : 'cluster');
    this.#showTab(isCode);
  }

  #showTab(isCode: boolean): void {
    this.#isCodeChosen = isCode;
    this.element.classList.toggle('shows-code', isCode);
    this.#codeTab.setAttribute('aria-pressed', String(isCode));
    this.#clusterTab.setAttribute('aria-pressed', String(!isCode));
  }

  update(recording: Recording | undefined, run: RunModel, row: number): void {
    this.element.classList.toggle('has-code', recording !== undefined);
    if (run === this.#shown?.run && row === this.#shown.row) return;
    this.#shown = { run, row };
    if (recording) this.#code.show(recording, findRowCode(recording, run, row));
  }
}
