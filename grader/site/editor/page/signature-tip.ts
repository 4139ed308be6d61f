/** Shows a function's signature in a tooltip while its arguments are being typed. */
import { StateEffect, StateField, type Extension } from '@codemirror/state';
import { EditorView, keymap, showTooltip, type Tooltip } from '@codemirror/view';
import type { Signature } from '../types/type-queries.ts';
import { html } from './elements.ts';

const SET_TIP = StateEffect.define<Tooltip | null>();

const TIP = StateField.define<Tooltip | null>({
  create: () => null,
  update(tip, { effects, changes }) {
    for (const effect of effects) if (effect.is(SET_TIP)) return effect.value;
    return tip && { ...tip, pos: changes.mapPos(tip.pos) };
  },
  provide: (field) => showTooltip.from(field),
});

function createTip(pos: number, [before, parameter, after]: Signature): Tooltip {
  const code = html('code', {}, before, html('b', {}, parameter), after);
  return {
    pos,
    above: true,
    create: () => ({ dom: html('div', { class: 'type signature' }, code) }),
  };
}

function hideTip(view: EditorView): boolean {
  if (view.state.field(TIP)) view.dispatch({ effects: SET_TIP.of(null) });
  return false;
}

export const createSignatureTip = (
  ask: (at: number) => Promise<Signature | undefined>,
): Extension => [
  TIP,
  keymap.of([{ key: 'Escape', run: hideTip }]),
  EditorView.domEventHandlers({ blur: (_, view) => hideTip(view) }),
  EditorView.updateListener.of(({ view, state, docChanged, selectionSet }) => {
    const { head } = state.selection.main;
    const isOpening = docChanged && /[(,]/.test(state.sliceDoc(head - 1, head));
    if (!isOpening && !(state.field(TIP) && (docChanged || selectionSet))) return;
    const show = (signature: Signature | undefined): void => {
      const isHere = view.state.doc === state.doc && view.state.selection.main.head === head;
      // Discard the result if the text or cursor changed during the query, unless the query was
      // triggered by typing `(` or `,`.
      const at = Math.min(head, view.state.doc.length);
      if (isHere || (isOpening && view.hasFocus))
        view.dispatch({ effects: SET_TIP.of(signature ? createTip(at, signature) : null) });
    };
    // Defer the query, because the listener that saves the file runs after this listener.
    queueMicrotask(() => void ask(head).then(show));
  }),
];
