import { expect, test } from 'vitest';
import { toV8Stack } from '../../../../engine/host/probes/to-v8-stack.ts';

test.each([
  ['call@blob:http://localhost:80/id:100017:9', '    at call (submission.js:17:9)'],
  ['send@blob:null/id:17:9', '    at send (blob:null/id:17:9)'],
  ['async*call/<@submission.js:17:9', '    at  (submission.js:17:9)'],
  ['    at f (/node_modules/@a/b.js:1:2)', '    at f (/node_modules/@a/b.js:1:2)'],
])("the frame %s is converted to V8's format", (frame, expected) => {
  expect(toV8Stack(frame)).toBe(expected);
});
