/** What a figure shows, as plain data. It outlives Reload and Back. */
export type ViewMemory<View> = { view: View | undefined };

/** Keeps a figure's view in its `data-view` attribute, which `PlaceKeeper` saves and restores. */
export const rememberView = <View>({ dataset }: HTMLElement): ViewMemory<View> => ({
  get view(): View | undefined {
    return dataset['view'] === undefined ? undefined : (JSON.parse(dataset['view']) as View);
  },
  set view(view: View | undefined) {
    if (view === undefined) delete dataset['view'];
    else dataset['view'] = JSON.stringify(view);
  },
});
