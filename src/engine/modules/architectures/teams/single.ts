/**
 * One agent does the steps in order. It retries a step that fails its tests. Without tests it makes one
 * attempt, unless it is set to review its own results or to spend its budget on further attempts and a vote.
 */
import { LATER_BENCHMARKS_MISS } from './shared/caveat.ts';
import { defineTeam } from './shared/defineTeam.ts';
import { singleDemo } from './shared/demos.ts';
import { passParams, teamParams } from './shared/params.ts';
import { soloDesign, soloParams } from './shared/singleAgent.ts';
import { reviewParams } from './shared/verification.ts';
import { WORKS_IN_ORDER } from './shared/weaknesses.ts';

export const single = defineTeam(
  {
    id: 'single',
    label: 'Single agent',
    words: 'SAS, single-agent system, solo, baseline, LLM',
    summary:
      'One simulated LLM agent does every step in order, and retries a step if tests catch its error. It can stop after one pass or use its whole budget.',
    source:
      'Single-agent system of arXiv:2512.08296; as a baseline it may retry until a test passes, or sample and vote.',
    profile: {
      worksAlone: true,
      caveat: LATER_BENCHMARKS_MISS,
      weaknesses: [
        {
          clause: 'it solves every task from scratch more than once',
          test: { words: 'With one pass', path: 'architecture.again', value: 1 },
          when: [{ key: 'again', not: 1 }],
        },
        WORKS_IN_ORDER,
      ],
    },
    demo: singleDemo,
    params: { ...teamParams, ...passParams, ...reviewParams, ...soloParams },
  },
  soloDesign,
);
