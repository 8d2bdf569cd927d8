/**
 * An orchestrator assigns steps to workers in the order in which they become ready. Without tests it also
 * reviews every result, one at a time. Unlike in arXiv:2512.08296, work is not synchronized in rounds: a
 * worker gets its next step as soon as it is free.
 */
import { LATER_BENCHMARKS_MISS } from './shared/caveat.ts';
import { defineTeam } from './shared/defineTeam.ts';
import { centralizedDemo } from './shared/demos.ts';
import { createOrchestratedDesign, orchestratorParams } from './shared/orchestrator.ts';
import { ORCHESTRATOR_WEAKNESSES } from './shared/weaknesses.ts';

export const centralized = defineTeam<typeof orchestratorParams>(
  {
    id: 'centralized',
    label: 'Centralized',
    words:
      'orchestrator, orchestrator-worker, supervisor, manager, subagents, hub and spoke, centralised, multi-agent system, MAS',
    summary:
      'An orchestrator plans, assigns steps to simulated LLM workers and, if there are no tests, reviews their results.',
    source: 'Centralized multi-agent system of arXiv:2512.08296; orchestrator and workers.',
    profile: {
      caveat: LATER_BENCHMARKS_MISS,
      weaknesses: ORCHESTRATOR_WEAKNESSES,
    },
    demo: centralizedDemo,
    params: orchestratorParams,
  },
  createOrchestratedDesign({ chooseReviewer: ({ run }) => run.orchestrator }),
);
