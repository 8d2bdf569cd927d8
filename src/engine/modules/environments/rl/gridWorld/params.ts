import { choice, integer, number, percentage, text, type ValuesOf } from '../../../../contract/params.ts';
import { boards, validateMap } from '../gridMap.ts';

type BoardId = keyof typeof boards;
const boardIds = Object.keys(boards) as BoardId[];
const whenCustom = { key: 'board', is: ['own'] };

export const params = {
  board: choice<BoardId | 'room' | 'own'>({
    label: 'Map',
    help: 'The grid layout. Changing it during a run forces agents to relearn.',
    default: 'cliff',
    options: [
      ...boardIds.map((id) => ({ value: id, label: boards[id].label, help: boards[id].help })),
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

const ROOM_REWARDS = { step: 0, goal: 1, fall: 0 };

/** A preset board has its own rewards. The user's map takes them from the parameters. */
export function rewardsOf(values: Values): typeof ROOM_REWARDS {
  if (values.board === 'room') return ROOM_REWARDS;
  return values.board === 'own' ? values : boards[values.board];
}

export function mapTextOf({ board, map, side }: Values): string {
  if (board !== 'room') return board === 'own' ? map : boards[board].map;
  const floor = '.'.repeat(side - 1);
  return `${floor}G/${`${floor}./`.repeat(side - 2)}S${floor}`;
}
