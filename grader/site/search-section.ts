/** An entry in the search index: the text under one heading. */
export type SearchSection = {
  readonly id: number;
  /** The section's URL, including its anchor. */
  readonly href: string;
  readonly page: string;
  readonly heading: string;
  /** The words in bold, which mark the terms that the section defines. */
  readonly terms: string;
  readonly text: string;
  /** For a rule, the IDs under which the labs report it. */
  readonly ruleIds?: readonly string[];
  /** Whether the section explains a topic, only makes use of it, or is something else. */
  readonly role: 'explains' | 'uses' | 'other';
};
