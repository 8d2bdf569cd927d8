/**
 * The Centralized design with peer rounds. Without tests, other workers check each result by solving the step
 * themselves, and the orchestrator reviews the most common result. With tests the two designs are identical.
 */
import { integer } from '../../../contract/params.ts';
import { LATER_BENCHMARKS_MISS } from './shared/caveat.ts';
import { defineTeam } from './shared/defineTeam.ts';
import { hybridDemo } from './shared/demos.ts';
import { createOrchestratedDesign, orchestratorParams } from './shared/orchestrator.ts';
import { ORCHESTRATOR_WEAKNESSES } from './shared/weaknesses.ts';

const params = {
  ...orchestratorParams,
  peerChecks: integer({
    label: 'Peer checks per step',
    words: 'peer rounds, peer review, cross-check',
    help: 'Other workers that solve each step again before the orchestrator reviews the most common result.',
    default: 2,
    min: 0,
    max: 20,
    countsAgents: 'allButOne',
    live: true,
    when: { key: 'tests', is: [false] },
  }),
};

export const hybrid = defineTeam<typeof params>(
  {
    id: 'hybrid',
    label: 'Hybrid',
    words: 'peer review, orchestrator with peer communication',
    summary:
      'An orchestrator assigns steps to simulated LLM workers. If there are no tests, they check each other’s results before it reviews them.',
    source: 'Hybrid multi-agent system of arXiv:2512.08296.',
    profile: {
      caveat: LATER_BENCHMARKS_MISS,
      compareNotes: [
        {
          lists: ['architecture'],
          text: 'Equals Centralized while tests are on',
          when: [{ key: 'tests', is: [true] }],
        },
      ],
      weaknesses: [
        ...ORCHESTRATOR_WEAKNESSES,
        {
          clause: 'other workers solve each step again to check it',
          test: { words: 'Without peer checks', path: 'architecture.peerChecks', value: 0 },
        },
      ],
    },
    demo: hybridDemo,
    params,
  },
  {
    ...createOrchestratedDesign({ chooseReviewer: ({ run }) => run.orchestrator, rules: ['peerCheck'] }),
    structure: ({ tests, peerChecks }) => ({ links: 'tree', hasPeerChecks: !tests && peerChecks > 0 }),
    isPeerCheck({ currentStep, groups, owners }, { tests, peerChecks }, agent, step = currentStep[agent]) {
      if (tests || step < 0) return false;
      // The owner makes a step's first attempt, and the next `peerChecks` attempts by others are checks.
      return owners[step] !== agent && groups[0].attemptsStarted[step] <= 1 + peerChecks;
    },
  },
);
