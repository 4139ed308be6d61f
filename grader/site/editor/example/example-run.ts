/** The results that the worked example's worker posts to the page. */

/** A message. `sent` and `arrived` are indexes into the sequence of all sends and deliveries. */
export type ExampleArrow = {
  readonly isRequest: boolean;
  readonly label: string;
  /** The index of the call that the message belongs to, or -1 if there is none. */
  readonly call: number;
  readonly sent: number;
  readonly arrived: number;
};

export type ExampleCall = {
  readonly title: string;
  /** The formatted result, or undefined if the call never returned. */
  readonly returned: string | undefined;
  readonly hasOwnReply: boolean;
};

export type ExampleRun = {
  readonly arrows: readonly ExampleArrow[];
  readonly calls: readonly ExampleCall[];
  /** An error message, or undefined if the client is correct. */
  readonly problem: string | undefined;
  /** The line that threw or couldn't be parsed. */
  readonly source?: string | undefined;
};
