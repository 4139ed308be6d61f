import type { Part } from '../../kit/manifest.ts';

/** Tells a student who has finished a part where its questions are, if it has any. */
export function pointToQuestions(labId: string, { questions }: Part): string | undefined {
  if (questions.length === 0) return undefined;
  const range = [questions[0], questions.at(-1)].join(questions.length > 2 ? ' to ' : ' and ');
  const name = questions.length > 1 ? `questions ${range}` : `question ${questions[0]}`;
  return `Do you know why it works? Try ${name}: notes/questions.md#lab-${labId.slice(3)}`;
}
