/** Highlights the lines of code that ran during the event selected in the run viewer. */
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import type { LineMark } from '../../../viewer/run/line-marks.ts';

export const SET_MARKS = StateEffect.define<readonly LineMark[]>();

const decorate = ({ state, values }: LineMark): Decoration =>
  Decoration.line({
    class: `run-${state}`,
    attributes: values === '' ? {} : { 'data-values': values, title: values },
  });

/** The line highlights. An edit clears them, since they would no longer match the code. */
export const RUN_MARKS = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(shown, { effects, docChanged, newDoc }) {
    const marks = effects.findLast((effect) => effect.is(SET_MARKS))?.value as
      | LineMark[]
      | undefined;
    if (!marks) return docChanged ? Decoration.none : shown;
    const known = marks.filter(({ line }) => line >= 1 && line <= newDoc.lines);
    return Decoration.set(
      known.map((mark) => decorate(mark).range(newDoc.line(mark.line).from)),
      true,
    );
  },
  provide: (field) => EditorView.decorations.from(field),
});
