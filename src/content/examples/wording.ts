/** The page's only way to an answer's functions, which its build loads late: see `node/tools/lateWording.ts`. */
import type { Answer } from './answer.ts';
import { examples } from './index.ts';

export const answerOf = (id: string | undefined): Answer | undefined =>
  examples.find((example) => example.id === id)?.answer;
