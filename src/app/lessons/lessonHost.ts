import { viewNames } from '../../content/schema/document.ts';
import type { Step } from '../../teaching/lessons/lesson.ts';
import {
  concealedParts,
  type Edit,
  type Host,
  type Part,
  resultParts,
  usualParts,
  without,
} from '../playground/host.ts';

/** A prediction conceals the run until it is answered. Then the reader waits for the run to give the verdict. */
export type StepPhase = 'concealed' | 'waiting' | 'open';

const withheld: Record<StepPhase, readonly Part[]> = {
  concealed: concealedParts,
  waiting: resultParts,
  open: [],
};

/** Until its verdict, a step gives no result away, and allows no change that could contradict it. */
export function lessonHost({ title, controls, challenge, actions }: Step, phase: StepPhase): Host {
  const edits: Edit[] = [];
  if (phase === 'open' && actions !== false) edits.push('actions');
  // A challenge with its own controls is to be solved with those.
  if (!(challenge && controls)) edits.push('scenario');
  return {
    name: 'lesson',
    title,
    parts: ['lesson', ...without(usualParts, ...withheld[phase])],
    edits,
    controls: phase === 'open' ? (controls ?? 'all') : [],
    views: viewNames,
    curve: 'onRequest',
    hasShortcuts: phase !== 'concealed',
    hidesWinner: phase === 'concealed',
  };
}

/** A question's step has its headline. Its curve gives the verdict, so only the runs' figures wait for it. */
export function questionHost(step: Step, isWaiting: boolean): Host {
  const host = lessonHost(step, 'open');
  const parts = isWaiting ? without(host.parts, 'figures') : host.parts;
  return { ...host, curve: 'always', parts: [...parts, 'headline'] };
}
