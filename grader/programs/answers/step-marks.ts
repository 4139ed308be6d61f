/** A `TODO A3` comment or a `todo('A3')` call. The starter code has one for most steps. */
export type StepMark = {
  readonly step: string;
  readonly file: string;
  readonly isComment: boolean;
};

const MARK = /\bTODO:? ([A-E]\d)\b|\btodo\(['"]([A-E]\d)['"]\)/g;

/** @param files the contents of each file, by name */
export const listStepMarks = (files: ReadonlyMap<string, string>): StepMark[] =>
  [...files].flatMap(([file, text]) =>
    [...text.matchAll(MARK)].map(([, inComment, inCall = '']) => ({
      step: inComment ?? inCall,
      file,
      isComment: inComment !== undefined,
    })),
  );
