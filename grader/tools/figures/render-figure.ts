/** Renders figures as SVG, with a shared style. */
import { escapeHtml } from '../../viewer/file/escape-html.ts';
import { text, WIDTH, type Figure, type Shapes, type Tone } from './shapes.ts';

type Palette = Readonly<Record<Tone | 'lane' | 'back', string>>;

/** These match the site's colors in `viewer/page/colors.css`. */
const LIGHT: Palette = {
  back: '#ffffff',
  ink: '#1c2230',
  dim: '#5f6878',
  lane: '#b5b1a3',
  red: '#b3261e',
  green: '#17763f',
  blue: '#1165d2',
  orange: '#ba540f',
  purple: '#6a1b8a',
  teal: '#00594a',
};
const DARK: Palette = {
  back: '#1c2028',
  ink: '#e6e4de',
  dim: '#98a1b2',
  lane: '#565c69',
  red: '#ff8a80',
  green: '#5fce92',
  blue: '#5b8cff',
  orange: '#ee8a2a',
  purple: '#dd96ff',
  teal: '#3fe8c0',
};

/** Helvetica, Arial and Liberation Sans have the same widths, so a label fits everywhere. */
const STYLE = `text{font:13.5px Helvetica,Arial,'Liberation Sans',sans-serif;text-anchor:middle}
text,polygon{fill:currentColor}
rect,circle,polyline{stroke:currentColor;stroke-width:1.4;stroke-linejoin:round}
.start{text-anchor:start}.end{text-anchor:end}.bold{font-weight:700}.title{font-size:16px}
.thick{stroke-width:2.8}.dashed{stroke-dasharray:4 4}.plain{stroke:none}`;

/** CSS rules that are included only if the figure matches their pattern. */
const OPTIONAL_RULES = [
  [/<polyline /, 'polyline{stroke-linecap:round}'],
  [/<polyline |\bhollow\b/, 'svg polyline,svg rect.hollow,svg circle.hollow{fill:none}'],
  [/\bsolid\b/, 'svg circle.solid{fill:currentColor}'],
] as const;

/** Blends a color with the background. The tint is opaque, so a box hides the lines behind it. */
function mixTint(color: string, back: string): string {
  const channels = [1, 3, 5].map((at) => {
    const read = (hex: string): number => Number.parseInt(hex.slice(at, at + 2), 16);
    return Math.round(0.15 * read(color) + 0.85 * read(back))
      .toString(16)
      .padStart(2, '0');
  });
  return `#${channels.join('')}`;
}

const formatColors = (palette: Palette, classes: ReadonlySet<string>): string =>
  Object.entries(palette)
    .filter(([name]) => classes.has(name))
    .map(([name, color]) => {
      const tint = mixTint(color, palette.back);
      return `.${name}{color:${color}}rect.${name},circle.${name}{fill:${tint}}`;
    })
    .join('\n');

const flatten = (shapes: Shapes): string[] =>
  typeof shapes === 'string' ? [shapes] : shapes.flatMap(flatten);

const listClasses = (svg: string): string[] =>
  [...svg.matchAll(/ class="(.*?)"/g)].flatMap(([, names = '']) => names.split(' '));

/**
 * Renders a figure as SVG. It includes a background, so that the figure stays legible in browsers
 * that give images the system's color scheme instead of the page's.
 */
export function renderFigure({ title, description, height, shapes }: Figure): string {
  const size = `width="${WIDTH * 1.25}" height="${Math.round(height * 1.25)}"`;
  const drawn = [
    `<rect class="back plain" width="${WIDTH}" height="${height}" rx="8"/>`,
    ...flatten([text([16, 24], title, 'ink start bold title'), shapes]),
  ];
  const classes = new Set(drawn.flatMap(listClasses));
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" ${size} role="img">`,
    '<!-- `npm run check` compares this file with its source in grader/tools/figures/. -->',
    `<title>${escapeHtml(title)}</title>`,
    `<desc>${escapeHtml(description)}</desc>`,
    `<style>\n${STYLE}`,
    ...OPTIONAL_RULES.flatMap(([use, rule]) => (drawn.some((one) => use.test(one)) ? rule : [])),
    formatColors(LIGHT, classes),
    `@media (prefers-color-scheme:dark){\n${formatColors(DARK, classes)}\n}\n</style>`,
    ...drawn,
    '</svg>\n',
  ].join('\n');
}
