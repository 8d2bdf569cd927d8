/** Distributed knowledge (a hidden profile): each step needs a fact that only one agent has at first. */
import type { TaskRun, Team } from './state.ts';

/**
 * The agent that starts with a step's fact, which rotates over steps and tasks. Every `owner` in this file
 * counts from `run.firstAgent`, the first agent that takes part in the task.
 */
const factOwner = ({ run }: Team, step: number): number => (run.task.serial + step) % run.agentCount;

/** The place in `run.sharedFacts`, a matrix with a row per agent, that is 1 once the agent has the owner's fact. */
const factIndex = ({ firstAgent, agentCount }: TaskRun, agent: number, owner: number): number =>
  (agent - firstAgent) * agentCount + owner;

const knowsFact = ({ run }: Team, agent: number, owner: number): boolean =>
  agent - run.firstAgent === owner || run.sharedFacts?.[factIndex(run, agent, owner)] === 1;

/** Passes on every fact that the sender knows, including those that it received from others. */
export function shareFacts(team: Team, sender: number, recipient: number): void {
  const { values, run } = team;
  const { agentCount } = run;
  if (!values.hasPrivateFacts) return;
  run.sharedFacts ??= new Uint8Array(agentCount * agentCount);
  for (let owner = 0; owner < agentCount; owner++)
    if (knowsFact(team, sender, owner)) run.sharedFacts[factIndex(run, recipient, owner)] = 1;
}

export type FactSource = 'own' | 'received' | 'missing';

/** Where an agent gets the fact that a step needs. An assignment carries the orchestrator's facts. */
export function findFactSource(team: Team, agent: number, step: number, isAssigned: boolean): FactSource {
  const { values, run } = team;
  if (!values.hasPrivateFacts || run.isSolo) return 'own';
  const owner = factOwner(team, step);
  if (agent - run.firstAgent === owner) return 'own';
  const isKnown = knowsFact(team, agent, owner) || (isAssigned && knowsFact(team, run.orchestrator, owner));
  return isKnown ? 'received' : 'missing';
}
