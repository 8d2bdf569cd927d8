/** What a selected agent is doing. Agent k stands for copy k of the first node whose copies follow the width. */
import type { Host } from '../../../../contract/host.ts';
import type { Inside } from '../../../../contract/inside.ts';
import type { CopyState } from '../../../../contract/workflowPicture.ts';
import { momentOf, nodeOfCall, stateOf } from './moment.ts';
import type { Values } from './params.ts';
import { nameCopy } from './plan.ts';
import type { WorkflowState } from './state.ts';

const DOING: Record<CopyState, string> = {
  idle: 'has not started in this run',
  queued: 'waits in the provider’s queue',
  rejected: 'backs off after a 429',
  running: 'is working',
  retryWait: 'waits to retry a failed call',
  failed: 'has failed',
  done: 'has finished',
};

export function inside(
  state: WorkflowState,
  { now, n }: Host,
  _values: Values,
  agent: number,
): Inside | undefined {
  const node = state.plan.nodes.findIndex(({ written }) => written.copies === 'width');
  if (node < 0) return undefined;
  const { run, spans, time } = momentOf(state, now);
  const span = spans.findLast(({ call }) => nodeOfCall(run, call) === node && run.calls[call].copy === agent);
  const copyState = span ? stateOf(span, time) : 'idle';
  const visit = span && run.visits[run.calls[span.call].visit];
  const isWrong = copyState === 'done' ? visit?.verdict?.made?.get(agent) : undefined;
  const pass = visit?.repeat ? ` in pass ${visit.repeat + 1}` : '';
  const result = isWrong === undefined ? '' : `, and its result is ${isWrong ? 'wrong' : 'right'}`;
  return {
    sentence: `As ${nameCopy(state.plan.nodes[node], agent, n)}, it ${DOING[copyState]}${pass}${result}.`,
  };
}
