/** Renders a failure as static HTML, with the editor's report and the viewer's diagram. */
import type { Grade } from '../../../engine/parent/grade.ts';
import type { ShrunkRun } from '../../../engine/protocol/messages.ts';
import { firstFailureScreen } from '../../../formats/text/failure-screen.ts';
import type { LabKit } from '../../../kit/lab-kit.ts';
import { createPageStyle, toSpans } from '../../../site/editor/grading/worker/page-result.ts';
import { html, Html } from '../../../site/html.ts';
import { drawHighlights, drawRows } from '../../../viewer/diagram/draw-diagram.ts';
import { shape, text, type Shape } from '../../../viewer/diagram/shapes.ts';
import { createReadableLayout } from '../../../viewer/diagram/wrapped-layout.ts';
import type { LabView } from '../../../viewer/lab-view.ts';
import { SHORTEST_RUN, toRecordedRun } from '../../../viewer/run-document.ts';
import { describeRow } from '../../../viewer/run/describe-row.ts';
import { isQuiet } from '../../../viewer/run/rows.ts';
import { ViewerState } from '../../../viewer/run/viewer-state.ts';

/** The page wraps the lines itself. */
const REPORT_COLUMNS = 1000;
const DIAGRAM_WIDTH = 460;
const HEAD_HEIGHT = 24;

function renderShape(part: Shape | string): Html {
  if (typeof part === 'string') return html`${part}`;
  const { tag, attributes, children } = part;
  const pairs = Object.entries(attributes).map(([name, value]) => html` ${name}="${value}"`.text);
  const content = children.map((child) => renderShape(child).text);
  return new Html(
    `<${tag}${pairs.join('')}>${content.join('')}</${tag}>${tag === 'g' ? '\n' : ''}`,
  );
}

/** Puts a line's indentation in its own element, so that the rest wraps with a hanging indent. */
function renderLine(line: string): Html {
  const spans = toSpans(line);
  const [indent = ''] = /^ */.exec(spans[0]?.text ?? '') ?? [];
  const parts = spans.map(({ text: words, looks }, i) => {
    const rest = i === 0 ? words.trimStart() : words;
    return looks.length > 0 ? html`<span class="${looks.join(' ')}">${rest}</span>` : rest;
  });
  return html`<div><span>${indent}</span><span>${parts}</span></div>`;
}

export function renderReport(result: Grade, kit: LabKit): Html {
  const style = createPageStyle({ files: {}, columns: REPORT_COLUMNS });
  const lines = firstFailureScreen(result, kit, style, { isInEditor: true });
  const rows = lines.slice(lines.findIndex(Boolean)).map((line) => renderLine(line).text);
  return new Html(`<div class="report">\n${rows.join('\n')}\n</div>`);
}

export function renderDiagram(shrunk: ShrunkRun, view: LabView): Html {
  const state = new ViewerState([toRecordedRun(SHORTEST_RUN, shrunk)], view);
  state.moveToEvidence();
  const { run, row: selectedRow } = state;
  const { labels } = view;
  const layout = createReadableLayout(run, labels, DIAGRAM_WIDTH);
  if (!layout) throw new Error('The labels are too long for the diagram.');
  const proofRows = new Set(run.proof.map(({ moment }) => run.rowOf[moment] ?? -1));
  const events = run.rows.flatMap((row) => (isQuiet(row) ? [] : describeRow(run, row, labels)));
  const description = events.map(({ actor, words }) => `${actor} ${words}`.trim()).join('; ');
  const height = HEAD_HEIGHT + run.rows.length * layout.rowHeight;
  const viewBox = `0 ${-HEAD_HEIGHT} ${layout.width} ${height}`;
  return renderShape(
    shape(
      'svg',
      { class: 'rows', viewBox, role: 'img', 'aria-label': `The run: ${description}.` },
      ...[...layout.columns].map(([node, x]) => text('actor wrapped', [x, -8], node, 'middle')),
      ...drawHighlights(layout, { selectedRow, proofRows, past: undefined }),
      ...drawRows({ run, labels, layout }, 0, run.rows.length - 1),
    ),
  );
}
