import { buildFigures, refuse, type FigureOptions } from './figures/build.ts';
import { describeSourceFailure } from './figures/describe-source-failure.ts';
import { buildGame } from './game/build.ts';

/**
 * Builds the assets for the interactive figures and the game, keyed by path within the site.
 * @throws UsageError for an error in a source file, unless `onProblem` is set
 */
export async function createFigureFiles({
  own = false,
  onProblem = refuse,
}: FigureOptions): Promise<ReadonlyMap<string, string>> {
  const { js, css, parts } = await buildFigures({ own, onProblem });
  const game = await buildGame().catch((error: unknown) => {
    onProblem(`The game can't be built. ${describeSourceFailure(error)}`);
    return {};
  });
  const files = Object.entries({ 'figures.js': js, 'figures.css': css, ...parts, ...game });
  return new Map(files.map(([name, text]) => [`assets/${name}`, text]));
}
