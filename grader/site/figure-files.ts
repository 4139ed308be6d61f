import { buildFigures } from './figures/build.ts';
import { buildGame } from './game/build.ts';

/** Builds the assets for the interactive figures and the game, keyed by path within the site. */
export async function createFigureFiles(
  options: Parameters<typeof buildFigures>[0],
): Promise<ReadonlyMap<string, string>> {
  const { js, css, parts } = await buildFigures(options);
  const files = Object.entries({
    'figures.js': js,
    'figures.css': css,
    ...parts,
    ...(await buildGame()),
  });
  return new Map(files.map(([name, text]) => [`assets/${name}`, text]));
}
