/** What the inspector and the node colours show of one agent's work on the current task. */
import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { OVERLOOKED, PROPAGATED, resultLabels, STATE_LOST } from '../../../../contract/results.ts';
import { OPEN, RIGHT, WRONG } from '../../../../contract/work.ts';
import type { Totals } from './totals.ts';
import { type Group, resultIndex, RECEIVED_RESULT, type TaskRun } from './state.ts';

const MAX_ROWS = 50;
/** The result codes that an attempt can have, in the order of the channel's categories. */
const attemptResults = [OPEN, RIGHT, WRONG, STATE_LOST, PROPAGATED];

export const lastResultChannel = {
  id: 'lastResult',
  label: 'Latest result',
  categories: attemptResults.map((code) => (code === OPEN ? 'none yet' : resultLabels[code].toLowerCase())),
  colours: ['grey', 'blue', 'wrong', 'purple', 'paleWrong'] as const,
  meanings: { main: attemptResults.indexOf(RIGHT) },
  read: ({ totals }: { totals: Totals }): Uint8Array =>
    totals.lastResult.map((code) => attemptResults.indexOf(code)),
};

export const groupOfAgent = (run: TaskRun, agent: number): Group | undefined =>
  run.groups[run.groupOf[agent - run.firstAgent]];

function stepStatus(run: TaskRun, agent: number, step: number): string {
  const index = resultIndex(run, agent, step);
  if (run.currentStep[agent] === step) return 'In progress';
  if (run.reviewing[agent] === step) return 'Reviewing';
  if (run.stateLost[step] && run.owners[step] === agent) return 'State lost at the handoff to this agent';
  if (run.results[index] !== OPEN)
    return resultLabels[run.results[index] === RIGHT ? RIGHT : run.causes[step]];
  if (groupOfAgent(run, agent)?.overlooked.includes(step)) return resultLabels[OVERLOOKED];
  return run.inContext[index] === RECEIVED_RESULT ? 'Result received' : resultLabels[OPEN];
}

/** An agent's view of its current task, for the inspector. */
export function inspectTaskRun(host: Host, run: TaskRun | null, agent: number): Detail[] {
  if (run === null) return [{ label: 'Task', value: 'None' }];
  return [
    { label: 'Task', value: run.task.serial + 1 },
    {
      label: 'Tokens spent on the task',
      value: run.groups.concat(run.earlierGroups).reduce((sum, { spent }) => sum + spent, 0),
    },
    { label: 'Context used', value: (100 * run.contextSize[agent]) / host.traits.memory[agent], unit: '%' },
    {
      label: 'Steps',
      columns: ['Step', 'Depends on', 'Status'],
      rows: run.task.steps
        .slice(0, MAX_ROWS)
        .map(({ needs }, step) => [
          step + 1,
          needs.map((need) => need + 1).join(', '),
          stepStatus(run, agent, step),
        ]),
    },
  ];
}
