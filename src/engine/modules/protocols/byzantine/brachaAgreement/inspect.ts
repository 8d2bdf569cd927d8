// What the inspector shows of Bracha's agreement. A message's value packs a vote with the id of the reliable
// broadcast that carries it. A vote is a bit, plus DECIDE_FLAG if its sender is ready to decide that bit.

import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { fields } from '../../shared/details.ts';
import {
  bitOf,
  broadcastIdOf,
  DECIDE_FLAG,
  RESEND_REQUEST,
  type State,
  stepIndexOf,
  voteOf,
} from './state.ts';

export function inspect(
  { agents, decisions }: State,
  _host: Host,
  _values: unknown,
  agent: number,
): Detail[] {
  const { round, step, steps } = agents[agent];
  const votes = steps.at(stepIndexOf(round, step));
  return fields({
    'Initial value': decisions.inputs[agent],
    Step: step + 1,
    'Validated votes': votes?.count ?? 0,
    'Votes awaiting validation': votes?.pending.length ?? 0,
  });
}

export function describeMessage(kind: number, packed: number): Detail[] {
  if (kind === RESEND_REQUEST) return fields({ 'From round': packed + 1 });
  const vote = voteOf(packed);
  return fields({
    'Broadcast id': broadcastIdOf(packed),
    Value: bitOf(vote),
    'Ready to decide': vote >= DECIDE_FLAG,
  });
}
