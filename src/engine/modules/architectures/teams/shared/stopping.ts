/** The stopping rule, which is the same for every design. */
import { choice, integer } from '../../../../contract/params.ts';

export type StoppingRule = 'limit' | 'all' | 'once';

export const stoppingRule = choice<StoppingRule>({
  label: 'Stopping rule',
  words: 'retries, rounds, iterations, attempts per step',
  help: 'When work on a step ends. A step that passes its tests is never repeated.',
  default: 'limit',
  options: [
    {
      value: 'limit',
      label: 'Declared number of attempts',
      help: 'A step is repeated only if a test or review rejects it, or for a debate.',
    },
    {
      value: 'all',
      label: 'Repeat until the budget is spent',
      help: 'Without tests, steps are repeated until the budget or deadline, and the most common result wins.',
    },
    { value: 'once', label: 'One attempt' },
  ],
  live: true,
});

export const stoppingParams = {
  tries: stoppingRule,
  attempts: integer({
    label: 'Attempts per step',
    words: 'retries, debate rounds, orchestrator rounds, iterations',
    help: 'Maximum attempts at one step. A decentralized team without tests debates every step this many times.',
    default: 3,
    min: 1,
    max: 100,
    live: true,
    when: { key: 'tries', is: ['limit'] },
  }),
};

/** The most attempts at one step. `reading` is the single agent's rule of self-review, whose one redo is not counted. */
export function maxAttempts(rule: StoppingRule | 'reading', declared: number): number {
  if (rule === 'all') return Infinity;
  return rule === 'limit' ? declared : 1;
}
