import { choice, integer, number, percentage, text, type ValuesOf } from '../../../../contract/params.ts';
import { type MapValues, validateMap } from './formula.ts';

const whenCustom = { key: 'board', is: ['own'] };

export const params = {
  board: choice<MapValues['board']>({
    label: 'Map',
    help: 'The grid layout. Changing it during a run forces agents to relearn.',
    default: 'cliff',
    options: [
      {
        value: 'cliff',
        label: 'Cliff walking',
        help: '4 × 12. Falling off the cliff costs 100 and returns the agent to the start (Sutton & Barto 2018, example 6.6).',
      },
      {
        value: 'maze',
        label: 'Dyna maze',
        help: '6 × 9 with walls. Only the goal gives a reward (Sutton & Barto 2018, example 8.1).',
      },
      {
        value: 'blocking',
        label: 'Blocking maze',
        help: '6 × 9 with a gap at the right end of a wall. Move the gap during a run to test adaptation (Sutton & Barto 2018, example 8.2).',
      },
      {
        value: 'room',
        label: 'Open room',
        help: 'A square without walls. Only the far corner gives a reward.',
      },
      { value: 'own', label: 'Custom' },
    ],
  }),
  side: integer({
    label: 'Grid size',
    help: 'Cells along each side of the room.',
    default: 8,
    min: 2,
    max: 32,
    when: { key: 'board', is: ['room'] },
  }),
  map: text({
    label: 'Custom map',
    help: 'Rows from the top, separated by slashes or line breaks: . empty, # wall, S start, G goal, C cliff.',
    default: '........G/........./........./.########/........./...S.....',
    maxLength: 4000,
    check: validateMap,
    live: true,
    when: whenCustom,
  }),
  step: number({
    label: 'Step reward',
    help: 'Reward for a step that reaches neither a goal nor the cliff.',
    default: 0,
    min: -100,
    max: 100,
    step: 0.1,
    live: true,
    when: whenCustom,
  }),
  goal: number({
    label: 'Goal reward',
    help: 'Reward for reaching a goal.',
    default: 1,
    min: -1000,
    max: 1000,
    step: 0.1,
    live: true,
    when: whenCustom,
  }),
  fall: number({
    label: 'Cliff reward',
    help: 'Reward for falling off the cliff, which returns the agent to the start.',
    default: -100,
    min: -1000,
    max: 1000,
    step: 1,
    live: true,
    when: whenCustom,
  }),
  slip: percentage({
    label: 'Slip probability',
    help: 'Probability that a move goes in a uniformly random direction, which may be the intended one.',
    default: 0,
    live: true,
  }),
  ends: choice({
    label: 'Stop condition',
    help: 'When the run ends.',
    default: 'never',
    options: [
      { value: 'never', label: 'Never' },
      {
        value: 'known',
        label: 'All agents converged',
        help: 'Every agent has completed three consecutive near-optimal episodes.',
      },
    ],
  }),
};
export type Values = ValuesOf<typeof params>;
