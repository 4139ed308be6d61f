type ScenarioLists = Readonly<Record<'scenarios' | 'unscored', readonly string[]>>;

/** Finds the part that lists a scenario, scored or not. The editor's page uses this too. */
export const findPartOfScenario = <Part extends ScenarioLists>(
  { parts }: { readonly parts: readonly Part[] },
  id: string,
): Part | undefined =>
  parts.find(({ scenarios, unscored }) => scenarios.includes(id) || unscored.includes(id));
