/** An entry in the search index: the text under one heading. */
export type SearchSection = {
  readonly id: number;
  /** The section's URL, including its anchor. */
  readonly href: string;
  readonly page: string;
  readonly heading: string;
  readonly text: string;
};
