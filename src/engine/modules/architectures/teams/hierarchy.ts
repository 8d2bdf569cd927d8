/**
 * The Centralized design with managers between the orchestrator and the workers. A worker's nearest manager
 * reviews its results, and each level adds the time of one message to a report.
 *
 * The agents form a balanced tree in heap order: agent i's children start at i × fanOut + 1.
 */
import { integer } from '../../../contract/params.ts';
import { eligibleAgents } from './shared/availableAgents.ts';
import { defineTeam } from './shared/defineTeam.ts';
import { hierarchyDemo } from './shared/demos.ts';
import { createOrchestratedDesign, orchestratorParams } from './shared/orchestrator.ts';
import type { OrchestratorValues } from './shared/organization.ts';
import type { Team } from './shared/state.ts';
import { ORCHESTRATOR_WEAKNESSES } from './shared/weaknesses.ts';

const params = {
  ...orchestratorParams,
  levels: integer({
    label: 'Levels below the top',
    compareNotes: [
      {
        lists: ['architecture'],
        text: 'Has only one worker at this size',
        when: [
          { key: 'agents', is: [3] },
          { key: 'architecture.levels', not: 1 },
        ],
        isUnranked: true,
      },
    ],
    help: 'Levels below the orchestrator; 1 is a centralized team. The fan-out is the smallest that fits all agents.',
    default: 2,
    min: 1,
    max: 12,
  }),
};

export const hierarchy = defineTeam<typeof params>(
  {
    id: 'hierarchy',
    label: 'Hierarchical',
    words: 'hierarchy, tree of managers, organization, delegation',
    summary:
      'Simulated LLM agents form a tree: assignments go down, results go up, managers review and the leaves do the work.',
    source:
      'Hierarchical teams; Malone, Modeling coordination in organizations and markets, Management Science 33(10), 1987.',
    profile: {
      weaknesses: [
        ...ORCHESTRATOR_WEAKNESSES,
        {
          clause: 'its middle managers relay and review work, and do no steps themselves',
          test: { words: 'Without middle managers', path: 'architecture.levels', value: 1 },
        },
      ],
    },
    demo: hierarchyDemo,
    params,
  },
  {
    ...createOrchestratedDesign({
      chooseReviewer: (team, author) => availableManagers(team, author)[0] ?? team.run.orchestrator,
      managersOf: availableManagers,
      rules: ['relay'],
    }),
    managerOf: (agent, n, { levels }) => parentOf(agent, smallestFanOut(n, levels)),
  },
);

/** The managers above an agent that can take part in the task, nearest first and without the orchestrator. */
function availableManagers(
  { host, designValues, run }: Team<OrchestratorValues & { levels: number }>,
  agent: number,
): number[] {
  // This runs for every worker, so the list is built only if the task excludes agents (`without`).
  const eligible = run.task.without?.length ? eligibleAgents(host, run.task) : null;
  const ancestors = listAncestors(agent, smallestFanOut(host.n, designValues.levels));
  return ancestors.filter((manager) => {
    if (manager === run.orchestrator) return false;
    return eligible ? eligible.includes(manager) : host.alive[manager] === 1;
  });
}

/** The smallest fan-out at which a tree with `levels` levels below its root holds n agents. */
function smallestFanOut(n: number, levels: number): number {
  for (let fanOut = 1; ; fanOut++) {
    let capacity = 1;
    let levelSize = 1;
    for (let level = 1; level <= levels && capacity < n; level++) {
      levelSize *= fanOut;
      capacity += levelSize;
    }
    if (capacity >= n) return fanOut;
  }
}

const parentOf = (agent: number, fanOut: number): number => Math.floor((agent - 1) / fanOut);

/** Nearest first, without the root. */
function listAncestors(agent: number, fanOut: number): number[] {
  const ancestors: number[] = [];
  for (let node = parentOf(agent, fanOut); node > 0; node = parentOf(node, fanOut)) ancestors.push(node);
  return ancestors;
}
