import { type Channel, perAgent } from '../../../../contract/channel.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { AWAITING_TOKENS, IDLE, type ProcessState, STARTING, tokensAt, WORKING } from './state.ts';

export const RULES = {
  take: { when: 'You are free', action: 'Take the next task. Work that has come back goes before new work.' },
  wait: {
    when: 'A step has no tokens or no free slot',
    action: 'Wait in line, first for the tokens and then for the slot.',
  },
  work: { when: 'It is your turn', action: 'Do the step, and then free its slot.' },
  redo: { when: 'A step sends the task back', action: 'Redo everything from the step that it names.' },
  finish: { when: 'The task is past your last step', action: 'It is done or handed off, and you are free.' },
};

export const activityChannel: Channel<ProcessState> = {
  id: 'activity',
  label: 'Activity',
  categories: ['idle', 'waiting for tokens', 'waiting for a slot', 'working'],
  colours: ['paleGrey', 'grey', 'grey', 'blue'],
  meanings: { main: 3 },
  read: ({ activity }, host) =>
    perAgent(host, (agent) => (activity[agent] === STARTING ? WORKING : activity[agent])),
};

export function inspect(state: ProcessState, host: Host, _values: unknown, agent: number): Detail[] {
  if (!host.alive[agent]) return [];
  const activity = state.activity[agent];
  if (activity === IDLE) {
    const isHeldBack = state.wave !== null && state.fresh + state.returned.length > 0;
    return [{ label: 'Waits for', value: isHeldBack ? 'The next wave' : 'A task' }];
  }
  const index = state.stepOf[agent];
  const { name, limit, uses } = state.process.steps[index];
  const step = { label: 'Step', value: activity === STARTING ? 'Its start' : name };
  if (activity === WORKING || activity === STARTING) {
    const pass = state.trail?.agents[agent].pass;
    return pass ? [step, { label: 'Time left', value: pass.endsAt - host.now, unit: 's' }] : [step];
  }
  const { forTokens, forSlot } = state.stations[index];
  const line = activity === AWAITING_TOKENS ? forTokens : forSlot;
  const place = { label: 'Place in line', value: `${line.agents.indexOf(agent) + 1} of ${line.length}` };
  if (line === forSlot)
    return [
      step,
      { label: 'Waits for', value: limit === 1 ? 'The only slot' : `One of ${limit} slots` },
      place,
    ];
  return [
    step,
    { label: 'Waits for', value: 'The rate limit' },
    place,
    { label: 'Tokens needed', value: uses },
    { label: 'Tokens in the bucket', value: tokensAt(state, index, host.now) },
  ];
}
