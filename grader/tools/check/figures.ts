import type { MarkdownPage } from '../../publish/markdown.ts';
import { renderFigure } from '../figures/render-figure.ts';
import type { Figures } from '../figures/shapes.ts';
import type { MarkdownPages } from './links.ts';
import type { Problem } from '../problem.ts';
import type { FileTree } from './tree.ts';

const FOLDER = 'notes/figures/';
const STALE =
  'is not what grader/tools/figures/ draws. Run `npm run check -- --fix`, and look at the figure.';
const NOT_DRAWN = 'has no source in grader/tools/figures/. Draw it there, or delete the file.';
const NO_ALT_TEXT = 'has an image without a text alternative. Say in the [ ] what it shows.';

/** Returns the line numbers of paragraphs that contain an image without alt text. */
const findImagesWithoutAlt = ({ tokens }: MarkdownPage): number[] =>
  tokens.flatMap(({ children, map }) =>
    children?.some(({ type, content }) => type === 'image' && content.trim() === '')
      ? [(map?.[0] ?? 0) + 1]
      : [],
  );

/** Checks that the generated figures are up to date, and that every image has alt text. */
export function checkFigures(
  tree: FileTree,
  pages: MarkdownPages,
  figures: Figures,
  fix: boolean,
): Problem[] {
  const drawn = new Map(
    Object.entries(figures).map(([name, figure]) => [`${FOLDER}${name}.svg`, renderFigure(figure)]),
  );
  const stale = [...drawn].filter(
    ([file, svg]) => !tree.files.includes(file) || tree.read(file) !== svg,
  );
  if (fix) for (const [file, svg] of stale) tree.write(file, svg);
  return [
    ...(fix ? [] : stale.map(([file]) => ({ file, text: STALE }))),
    ...tree.files
      .filter((file) => file.startsWith(FOLDER) && file.endsWith('.svg') && !drawn.has(file))
      .map((file) => ({ file, text: NOT_DRAWN })),
    ...[...pages].flatMap(([file, page]) =>
      findImagesWithoutAlt(page).map((line) => ({ file, line, text: NO_ALT_TEXT })),
    ),
  ];
}
