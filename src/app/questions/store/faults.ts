/** The entries of a question's Faults menu, and the changes to the scenario that each one makes. */
import type { Patch } from '../../../content/questions/question.ts';

/** A temporary fault that the reader can add to every run and measurement of a question. */
export interface FaultPreset {
  /** The fault module. */
  id: string;
  label: string;
  /** What a scenario must have for the fault to matter: a team that works on tasks, or messages on a network. */
  needs?: 'work' | 'messages';
  /** Parameters of the fault module. */
  values?: Patch;
  /** The module's parameter that chooses its targets. Set to "named", it takes the agents in the parameter `named`. */
  target?: 'who' | 'how';
}

export const faultPresets: readonly FaultPreset[] = [
  { id: 'crash', label: 'Crash a node', target: 'who' },
  { id: 'slow', label: 'Slow down a node', needs: 'work', target: 'who' },
  { id: 'hang', label: 'Hang a node', needs: 'work', target: 'who' },
  { id: 'partition', label: 'Partition the network', needs: 'messages', target: 'how' },
  { id: 'loss', label: 'Drop 50% of messages', needs: 'messages', values: { share: 0.5 } },
  {
    id: 'garbled',
    label: 'Corrupt messages',
    needs: 'messages',
    target: 'who',
    // `many` is the number of agents affected.
    values: { bitErrors: 0.01, many: 1000 },
  },
];

const sentOnce = 'Broadcast sends once, so a node that misses the update never gets it.';
const backoff = 'Retransmission backs off exponentially, so the last acknowledgements arrive late.';
const lostVotes = 'A lost vote is noticed only after a timeout, and the repeated request can be lost too.';
const notRetried = 'Clients do not retry, so the requests that a crashed node held are lost for good.';
const leakedSlots = 'Calls have no timeout, so a lost call occupies its slot for good.';

/**
 * A key is the ids of a question, a design and a fault, with spaces between them. Some design ids are numbers.
 * `tests/content/questions/faultRecovery.test.ts` checks that this list is complete.
 */
const lastingEffects: Readonly<Record<string, string>> = {
  'gossip tell crash': sentOnce,
  'gossip tell partition': sentOnce,
  'gossip tell garbled': sentOnce,
  'four-villages 2 crash':
    'The update needs only a few rounds, so the rounds lost to a crash delay it noticeably.',
  'more-failures all crash': notRetried,
  'more-failures majority crash': notRetried,
  'receipts 2 crash': backoff,
  'receipts 2 garbled': backoff,
  'receipts 3 loss': lostVotes,
  'repeat-or-correct 2 crash': backoff,
  'repeat-or-correct 2 partition': backoff,
  'repeat-or-correct 2 garbled': backoff,
  'repeat-or-correct 3 crash': lostVotes,
  'repeat-or-correct 3 partition': lostVotes,
  'turn-away 2 partition': leakedSlots,
  'turn-away 2 loss': leakedSlots,
  'turn-away 2 garbled': leakedSlots,
};

/** Why a design does not return to normal after the fault, if it does not. */
export function lastingEffect(question: string, design: string, { id }: FaultPreset): string | undefined {
  return lastingEffects[`${question} ${design} ${id}`];
}

/** The changes that add a fault at the path `slot`, such as "faults.1". Without `agent`, the fault picks its target at random. */
export function faultPatch(
  slot: string,
  preset: FaultPreset,
  { start, duration, agent }: { start: number; duration: number; agent?: number },
): Patch {
  const values = {
    id: preset.id,
    law: 'once',
    atSeconds: Number(start.toPrecision(3)),
    lastsSeconds: Number(duration.toPrecision(3)),
    ...preset.values,
    ...(agent !== undefined && preset.target && { [preset.target]: 'named', named: String(agent) }),
  };
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [`${slot}.${key}`, value]));
}
