/** A figure in the static HTML, which shows the run as text for readers without JavaScript. */
export type StaticFigure = { readonly element: HTMLElement; readonly run: string };

export const findFigures = (): StaticFigure[] =>
  [...document.querySelectorAll<HTMLElement>('figure.run[data-figure]')].map((element) => {
    const { run = '' } = JSON.parse(element.dataset['figure'] ?? '{}') as Partial<StaticFigure>;
    return { element, run };
  });
