import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { fields } from '../../shared/details.ts';
import { NO_PROPOSAL, REPORT, RESEND_REQUEST, roundOf, type State, voteOf } from './state.ts';

export function inspect(
  { agents, decisions }: State,
  _host: Host,
  _values: unknown,
  agent: number,
): Detail[] {
  const { round, step, rounds } = agents[agent];
  const [zeros, ones] = rounds.get(round)?.[step].counts ?? [0, 0];
  return fields({
    'Initial value': decisions.inputs[agent],
    Phase: step === REPORT ? 'report' : 'proposal',
    'Votes for 0': zeros,
    'Votes for 1': ones,
  });
}

export function describeMessage(kind: number, packed: number): Detail[] {
  const round = roundOf(packed);
  if (kind === RESEND_REQUEST) return fields({ 'From round': round });
  const value = voteOf(packed);
  return fields({ Round: round, Value: value === NO_PROPOSAL ? 'none' : value });
}
